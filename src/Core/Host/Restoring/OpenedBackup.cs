using System.Security.Cryptography;
using Microkernel.Api;
using Microkernel.Api.Security;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Sealing;
using Microkernel.Store.Backups;

namespace Microkernel.Core.Restoring;

/// <summary>A backup whose checksums are right, with the keys that its passphrase has opened.</summary>
internal sealed class OpenedBackup
{
    public OpenedBackup(string path, string? passphrase)
    {
        File = BackupFile.Check(path);
        Keys = passphrase is null ? null : KeyEnvelope.Open(path, passphrase);
        State = File.Read(Table.Root).Aggregate(
            new ClusterSnapshot(ApiTables.All),
            (before, pair) => before.With(pair.Key.ToStringUtf8(), pair.Value, pair.ModRevision));
    }

    public BackupFile File { get; }

    /// <summary>Null without a passphrase.</summary>
    public BackupKeys? Keys { get; }

    public ClusterSnapshot State { get; }

    private IEnumerable<(byte[] Value, string Purpose)> SealedValues => SecretVault.SealedIn(State).Concat(
        from stored in State.Authority?.Authorities ?? []
        let purpose = BootstrapAuthority.KeyPurpose(CertificateAuthorityStore.FingerprintOf(stored))
        select (stored.SealedKey.ToByteArray(), purpose));

    /// <summary>Decrypts every value with the backup's own keys, or else a host's, and returns those it used.</summary>
    /// <exception cref="InvalidDataException">A key is missing.</exception>
    public List<DataKey> NeededKeys(Func<PkiDirectory> host)
    {
        List<DataKey> offered = Keys is null
            ? [.. RestoredKeys.AllIn(host())]
            : [.. Keys.DataKeys.Select(pair => new DataKey(pair.Key, pair.Value.ToByteArray()))];
        return
        [
            .. from value in SealedValues
               group value by DataKeyRing.KeyOf(value.Value) into values
               select offered.Find(key => values.All(one => Opens(key, one.Value, one.Purpose)))
                   ?? throw Missing(values.Key, offered, Keys is null ? host().DataKeys : File.Path),
        ];
    }

    private static bool Opens(DataKey key, byte[] value, string purpose)
    {
        try
        {
            CryptographicOperations.ZeroMemory(new DataKeyRing([key]).Open(value, purpose));
            return true;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private InvalidDataException Missing(uint? id, List<DataKey> offered, string source)
    {
        var found = offered.Exists(key => key.Id == id) ? "has a different key of that number" : "does not have it";
        var remedy = KeyEnvelope.IsIn(File.Path)
            ? "The backup holds that key: give its passphrase with --passphrase-file."
            : "Copy that file from a node of the backup's cluster, as it was when the backup was taken.";
        return new($"the backup is encrypted with data key {id}, and {source} {found}. {remedy}");
    }
}
