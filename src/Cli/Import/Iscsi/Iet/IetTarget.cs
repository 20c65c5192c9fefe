using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Iscsi.Iet;

/// <summary>A target of ietd.conf.</summary>
/// <param name="Copies">Its stanza in the file of each host; the first is taken.</param>
/// <param name="Luns">Its disks, never none.</param>
/// <param name="Initiators">Names and addresses that may log in; all when empty.</param>
/// <param name="Users">What initiators prove, and then what the target proves.</param>
internal sealed record IetTarget(
    List<SourceElement> Copies, List<IetLun> Luns, List<string> Initiators, List<IetUser> Users)
{
    public SourceElement Source => Copies[0];

    public string Iqn => Source.Label;

    /// <summary>Returns null, and reports why, where the driver would refuse the target.</summary>
    public static IetTarget? Read(List<SourceElement> copies, IetAccess access, ImportContext context)
    {
        var source = copies[0];
        var isNamed = IetAccess.IsName(source.Label);
        var luns = isNamed ? IetLun.Read(source, context) : [];
        if (luns.Count == 0)
        {
            copies.ForEach(copy => copy.TakeWhole());
            context.Say(
                LeftOut, source,
                $"expected {(isNamed ? "a LUN with a disk" : "a name as iqn.2026-01.org.example:disk")}; initiators"
                    + " will not see this target");
            TargetCopies.Report(copies, context);
            return null;
        }

        TargetCopies.Report(copies, context);
        return new IetTarget(copies, luns, access.InitiatorsOf(source), ReadUsers(source, context));
    }

    /// <summary>Says what of it LIO cannot do; null for nothing.</summary>
    public string? WhyNotLio() =>
        !Initiators.TrueForAll(IetAccess.IsName) ? "admits initiators by address"
        : Users.Count(user => user.IsIncoming) > 1 ? "has several IncomingUser lines"
        : Luns.Exists(lun => lun is { IsDevice: true, BlockSize: not null }) ? "sets the BlockSize of a device"
        : Luns.Exists(lun => lun is { IsDevice: false, IsReadOnly: true }) ? "exports a file read-only"
        : null;

    private static List<IetUser> ReadUsers(SourceElement source, ImportContext context)
    {
        var users = new List<IetUser>();
        foreach (var line in source.Attributes.Where(line => line.Name is "IncomingUser" or "OutgoingUser"))
        {
            var (name, rest) = IetReader.Split(line.Value);
            var user = new IetUser(line, name, IetReader.Split(rest).Word);
            if (name is "" or ['#', ..])
            {
                context.Say(Mapped, line, "it names no user");
            }
            else if (user.Password.Length == 0)
            {
                context.Say(LeftOut, line, "expected a name and a password; IET did not ask for this user either");
            }
            else if (!user.IsIncoming && users.Exists(other => !other.IsIncoming))
            {
                context.Say(LeftOut, line, "a target has one OutgoingUser, and the first is taken");
            }
            else
            {
                users.Add(user);
            }
        }

        return [.. users.OrderBy(user => !user.IsIncoming)];
    }
}

/// <summary>An account for CHAP. It never prints the password.</summary>
internal sealed record IetUser(SourceAttribute Source, string Name, string Password)
{
    public bool IsIncoming => Source.Name == "IncomingUser";

    public override string ToString() => Name;
}
