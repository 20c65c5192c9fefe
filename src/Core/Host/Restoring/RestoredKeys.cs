using Microkernel.Security.Bootstrap;
using Microkernel.Security.Sealing;

namespace Microkernel.Core.Restoring;

/// <summary>Replaces a host's data keys with those of a backup, and keeps the former ones for later backups.</summary>
internal static class RestoredKeys
{
    /// <summary>The keys in use, and those that a restore has set aside.</summary>
    public static IEnumerable<DataKey> AllIn(PkiDirectory pki) => Directory.Exists(pki.Path)
        ? Directory.GetFiles(pki.Path, $"{Path.GetFileName(pki.DataKeys)}{Restoration.Aside}*").Prepend(pki.DataKeys)
            .SelectMany(DataKeyFile.Read)
        : [];

    /// <param name="pki">The host's keys.</param>
    /// <param name="needed">The keys with which the backup is encrypted.</param>
    /// <param name="dropsNewer">A node encrypts with its newest key, which a reinstalled one would lack.</param>
    /// <param name="suffix">What the former file gets added to its name.</param>
    /// <returns>Whether a newer key went out of use.</returns>
    public static bool Install(PkiDirectory pki, List<DataKey> needed, bool dropsNewer, string suffix)
    {
        var held = DataKeyFile.Read(pki.DataKeys);
        var hasAll = needed.All(key => held.Any(own => own.Id == key.Id && own.Bytes.SequenceEqual(key.Bytes)));
        var hasNewer = needed.Count > 0 && held.Any(own => needed.All(key => key.Id < own.Id));
        if (hasAll && !(hasNewer && dropsNewer))
        {
            return false;
        }

        if (held.Count > 0)
        {
            DataKeyFile.Write(pki.DataKeys + suffix, held);
        }

        DataKeyFile.Write(pki.DataKeys, needed);
        return hasNewer;
    }
}
