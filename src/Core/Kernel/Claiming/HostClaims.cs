using System.Security.Cryptography;
using Google.Protobuf;
using Google.Protobuf.Collections;
using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.Security.Sealing;
using Microkernel.V1;

namespace Microkernel.Kernel.Claiming;

/// <summary>
/// This host's own copy of its claims, with the Files and secret values that each instance was started with. The store
/// keeps no earlier value of a Secret, and loses the claims themselves when a backup is restored (ADR 0044).
/// </summary>
internal sealed partial class HostClaims(
    IClaimFolder folder, SecretVault vault, DataKeyRing keys, NodeIdentity self, KernelContext context,
    ILogger<HostClaims> logger)
{
    private const string Purpose = "host claim";

    /// <summary>The entry behind <see cref="HasServed"/>. No instance can have this name.</summary>
    private const string Served = "@served";

    private readonly Dictionary<string, Entry> _entries = Load(folder, keys, self, logger);

    /// <summary>The records by instance name, as they were when the claims were made.</summary>
    public Dictionary<string, ResourceRecord> Records =>
        _entries.Where(pair => pair.Key != Served).ToDictionary(pair => pair.Key, pair => pair.Value.Claim.Record);

    /// <summary>Whether this host has had any resource's record in this boot, which a witness has not.</summary>
    public bool HasServed => _entries.Count > 0;

    /// <summary>The Files that any instance was started with, by their digests.</summary>
    public IEnumerable<KeyValuePair<string, FileSpec>> Files => _entries.Values.SelectMany(entry => entry.Claim.Files);

    /// <summary>A File that an instance was started with; null where it had none with that digest.</summary>
    public FileSpec? FileOf(string instance, string digest) =>
        _entries.GetValueOrDefault(instance)?.Claim.Files.GetValueOrDefault(digest);

    /// <summary>The secret values that an instance was started with, as far as they have changed since.</summary>
    public Dictionary<SecretReference, string> ReplacedSecrets(ClusterSnapshot snapshot, string instance)
    {
        if (!_entries.TryGetValue(instance, out var entry))
        {
            return [];
        }

        var references = SecretsOf(entry.Claim);
        return entry.Secrets.Values.Except(Resolve(snapshot, references))
            .ToDictionary(pair => references[pair.Key], pair => pair.Value);
    }

    /// <summary>Whether the data key was rotated since an instance's secret values were encrypted.</summary>
    public bool HasOldKey(string instance) => _entries.TryGetValue(instance, out var entry)
        && !entry.Claim.SealedSecrets.IsEmpty && DataKeyRing.KeyOf(entry.Claim.SealedSecrets.Span) != keys.NewestId;

    /// <summary>Follows a record. It writes only when the claim, its definition or the data key has changed.</summary>
    public async Task SaveAsync(ClusterSnapshot snapshot, string instance, ResourceRecord record)
    {
        var known = _entries.GetValueOrDefault(instance);
        if (record.Agent.Length == 0)
        {
            _entries.Remove(instance);
        }
        else if (known is null || !Claims.IsSameDefinition(known.Claim.Record, record)
            || known.Claim.Record.NeedsStop != NeedsStop(record))
        {
            _entries[instance] = Capture(snapshot, instance, record, known);
        }

        var entry = _entries.GetValueOrDefault(instance);
        if (!ReferenceEquals(entry, known) || HasOldKey(instance))
        {
            var sealedSecrets = await context.OffloadAsync(() => Write(instance, entry));
            entry?.Claim.SealedSecrets = sealedSecrets;
        }

        if (!_entries.ContainsKey(Served))
        {
            var mark = new Entry(new HostClaim { Record = new() { BootId = self.BootId } }, new SecretSpec());
            _entries[Served] = mark;
            await context.OffloadAsync(() => Write(Served, mark));
        }
    }

    private bool NeedsStop(ResourceRecord record) => ClaimRules.StillNeedsStop(record, record, self.BootId);

    private Entry Capture(ClusterSnapshot snapshot, string instance, ResourceRecord record, Entry? reloaded)
    {
        var claim = new HostClaim { Record = new(record) { BootId = self.BootId, NeedsStop = NeedsStop(record) } };
        var declared = snapshot.FilesOf(snapshot.Renamed.NameOf(instance));
        foreach (var digest in record.Files)
        {
            var file = declared.FirstOrDefault(one => Fingerprints.OfFile(one) == digest)?.File
                ?? snapshot.EarlierFiles.GetValueOrDefault(digest) ?? reloaded?.Claim.Files.GetValueOrDefault(digest);
            if (file is not null)
            {
                claim.Files[digest] = file;
            }
        }

        var secrets = new SecretSpec();
        foreach (var (name, value) in Resolve(snapshot, SecretsOf(claim)))
        {
            secrets.Values[name] = reloaded?.Secrets.Values.GetValueOrDefault(name) ?? value;
        }

        return new Entry(claim, secrets);
    }

    private Dictionary<string, string> Resolve(ClusterSnapshot snapshot, MapField<string, SecretReference> references)
    {
        try
        {
            return vault.Resolve(snapshot, references);
        }
        catch (RpcException)
        {
            // The File that needs the value reports it, and a stop does not wait for a File.
            return [];
        }
    }

    private ByteString Write(string instance, Entry? entry)
    {
        var secrets = entry is { Secrets.Values.Count: > 0 } && keys.CanSeal
            ? ByteString.CopyFrom(keys.Seal(entry.Secrets.ToByteArray(), Purpose))
            : ByteString.Empty;
        try
        {
            var claim = entry is null ? null : new HostClaim(entry.Claim) { SealedSecrets = secrets };
            folder.Write(instance, claim?.ToByteArray());
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The store has the claim, so a full file system does not prevent a failover.
            LogNotKept(logger, instance, e.Message);
        }

        return secrets;
    }

    private static Dictionary<string, Entry> Load(
        IClaimFolder folder, DataKeyRing keys, NodeIdentity self, ILogger logger)
    {
        var entries = new Dictionary<string, Entry>();
        foreach (var (instance, content) in folder.ReadAll())
        {
            try
            {
                var claim = HostClaim.Parser.ParseFrom(content);
                if (claim.Record?.BootId != self.BootId)
                {
                    continue;
                }

                entries[instance] = new Entry(claim, new SecretSpec());
                if (!claim.SealedSecrets.IsEmpty)
                {
                    entries[instance].Secrets.MergeFrom(keys.Open(claim.SealedSecrets.Span, Purpose));
                }
            }
            catch (Exception e) when (e is InvalidProtocolBufferException or CryptographicException)
            {
                LogNotKept(logger, instance, e.Message);
            }
        }

        return entries;
    }

    private static MapField<string, SecretReference> SecretsOf(HostClaim claim) => new()
    {
        claim.Record.SecretParameters.Values.Union(claim.Files.Values.Select(file => file.Secret))
            .OfType<SecretReference>().ToDictionary(reference => $"{reference.Secret}/{reference.Key}"),
    };

    [LoggerMessage(1340, LogLevel.Warning, "This host cannot keep what {Resource} was started with: {Reason}",
        EventName = "HostClaimNotKept")]
    private static partial void LogNotKept(ILogger logger, string resource, string reason);

    /// <summary>A claim, and its secret values in clear text.</summary>
    private sealed record Entry(HostClaim Claim, SecretSpec Secrets);
}
