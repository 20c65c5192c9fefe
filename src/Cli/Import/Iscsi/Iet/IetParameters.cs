using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Iscsi.Iet;

/// <summary>Turns targets of IET into parameters of iscsi:target, and reports what initiators will notice.</summary>
/// <param name="isTgt">Whether tgt exports them, and not LIO.</param>
/// <param name="context">The import.</param>
internal sealed class IetParameters(bool isTgt, ImportContext context)
{
    private readonly Dictionary<string, IetLun> _identities = [];
    private readonly Dictionary<string, IetUser> _users = [];

    private string Implementation => isTgt ? "tgt" : "LIO";

    public void Set(IetTarget target, NativeResource resource)
    {
        resource.Set("iqn", target.Iqn);
        resource.Set("implementation", isTgt ? "tgt" : "lio");
        if (target.Initiators.Count > 0)
        {
            resource.Set("initiators", string.Join(',', target.Initiators));
        }

        target.Luns.ForEach(lun => SetLun(lun, target, resource));
        foreach (var (at, user) in target.Users.Index())
        {
            SetUser(user, user.IsIncoming ? ("", at > 0 ? $".{at + 1}" : "") : ("mutual-", ""), resource);
        }

        context.Say(Mapped, target.Source, $"{resource.Title}, {NativeResource.Target}");

        // IET has only a T10 designator in VPD page 0x83. LIO and tgt add an NAA one, which initiators prefer.
        context.Say(
            ChangedMeaning, target.Source, target.Source.Title,
            $"initiators will see a new WWID for each disk, since {Implementation} cannot present the SCSI ID as IET"
                + " did. Log them out before the cut-over; afterwards correct their multipath.conf and paths in"
                + " /dev/disk/by-id. VMware may take a datastore for a snapshot",
            resource.Draft);
    }

    private void SetLun(IetLun lun, IetTarget target, NativeResource resource)
    {
        // The other LUNs keep their numbers, so that no number leads to another disk than before.
        var number = isTgt && lun.Number == 0
            ? Enumerable.Range(1, IetLun.NumberMax + 1).First(free => target.Luns.TrueForAll(one => one.Number != free))
            : lun.Number;
        if (number > IetLun.NumberMax)
        {
            Say(LeftOut, "tgt keeps LUN 0 for itself, and no other number is free");
            return;
        }

        Set("device", lun.Path);
        Set("read-only", lun.IsReadOnly ? "true" : null);
        Set("block-size", lun.BlockSize);
        Set("vendor", "IET");
        Set("product", "VIRTUAL-DISK");
        context.Say(Mapped, lun.Source, $"{resource.Title} parameter lun.{number}.device");
        if (number != lun.Number)
        {
            Say(ChangedMeaning,
                $"initiators will see it as LUN {number}, because tgt keeps LUN 0 for itself; correct their paths in"
                    + " /dev/disk/by-path and their boot settings");
        }

        if (lun.Settings.GetValueOrDefault("IOMode") == "wb" && lun.Settings.GetValueOrDefault("Type") != "blockio")
        {
            Say(ChangedMeaning, "the write cache is off, because a failover would lose acknowledged writes");
        }

        if (IdentityOf(lun) is { } identity && !_identities.TryAdd(identity, lun)
            && _identities[identity].Path != lun.Path)
        {
            Say(ChangedMeaning,
                $"initiators will see a new serial number: from this one's ScsiSN or ScsiId, {Implementation} would"
                    + $" make the same WWID as for {_identities[identity].Path}, and multipath would mix up the disks");
            return;
        }

        Set("serial", lun.Serial);
        Set("scsi-id", isTgt ? lun.ScsiId : null);
        if (lun.Serial is null)
        {
            Say(ChangedMeaning,
                "it has no ScsiSN, so initiators will see a new serial number; to keep the one that IET made up, set"
                    + " the parameter lun.N.serial to what sg_inq shows on an initiator");
        }

        if (!isTgt && lun.ScsiId is not null)
        {
            Say(NoCounterpart, "ScsiId is not kept: LIO makes the SCSI ID from the serial number");
        }

        void Set(string name, string? value)
        {
            if (value is not null)
            {
                resource.Set($"lun.{number}.{name}", value);
            }
        }

        void Say(ImportSeverity severity, string outcome) => context.Say(severity, lun.Source, outcome, resource.Draft);
    }

    /// <summary>
    /// Returns the digits of the WWID; null where the driver makes a unique one. Both implementations read only
    /// hexadecimal digits, so that for LIO "lun1" and "lun10" are the same disk, and for tgt "www" and "sys".
    /// </summary>
    private string? IdentityOf(IetLun lun)
    {
        if (!isTgt)
        {
            return lun.Serial is null ? null
                : string.Concat(lun.Serial.Where(char.IsAsciiHexDigit).Take(25)).TrimEnd('0').ToLowerInvariant();
        }

        return (lun.ScsiId ?? lun.Serial?[..Math.Min(24, lun.Serial.Length)]) is not { } id ? null
            : string.Concat(id.Select(c => char.IsAsciiHexDigit(c) ? c : '0')).TrimStart('0').ToLowerInvariant();
    }

    private void SetUser(IetUser user, (string Prefix, string Suffix) form, NativeResource resource)
    {
        var (name, password) = ($"{form.Prefix}user{form.Suffix}", $"{form.Prefix}password{form.Suffix}");
        resource.Set(name, user.Name);
        resource.Set(password, user.Password);
        context.Say(Mapped, user.Source, $"{resource.Title} parameter {name} and secret parameter {password}");
        if (isTgt && !_users.TryAdd(user.Name, user) && _users[user.Name].Password != user.Password)
        {
            context.Say(
                ChangedMeaning, user.Source,
                $"line {_users[user.Name].Source.Line} gives this user another password, and tgt keeps only the one"
                    + " that starts last: rename one of the users, also on its initiators",
                resource.Draft);
        }
    }
}
