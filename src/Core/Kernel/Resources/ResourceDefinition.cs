using Google.Protobuf.Collections;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Order = Microkernel.Node.V1.Order;

namespace Microkernel.Kernel.Resources;

/// <summary>What a driver needs to act on a resource, with secrets in clear text: never log or store it.</summary>
/// <param name="Name">Name of the resource, or of an instance of a globally unique clone.</param>
internal sealed record ResourceDefinition(
    string Name, string Agent, ulong Generation, IReadOnlyDictionary<string, string> Parameters,
    IReadOnlyDictionary<string, string> SecretParameters)
{
    /// <summary>What watches or ends a resource.</summary>
    private static readonly Order[] Ending = [Order.Probe, Order.Demote, Order.Stop];

    /// <summary>The name that its agent knows it by.</summary>
    public string InstanceName { get; init; } = Name;

    /// <summary>How it is cloned, by itself or with its group; null when it is not.</summary>
    public CloneSpec? Cloned { get; init; }

    public bool IsPromotable => Cloned?.Promotable is not null;

    /// <summary>Digest of agent and parameters.</summary>
    public string Digest { get; init; } = "";

    /// <summary>Digests of the Files that it needs.</summary>
    public IReadOnlyList<string> Files { get; init; } = [];

    /// <summary>By name, the versions of those Files that it reads.</summary>
    public IDictionary<string, ulong> FileVersions { get; init; } = new Dictionary<string, ulong>();

    /// <summary>Stands for agent, parameters and Files.</summary>
    public ulong Fingerprint => Fingerprints.Of(Digest, Files);

    /// <summary>Where the secret parameters come from.</summary>
    public MapField<string, SecretReference> Secrets { get; init; } = [];

    /// <summary>Timeouts of the actions that watch or end it, by their names.</summary>
    public IDictionary<string, Duration> Timeouts { get; init; } = new Dictionary<string, Duration>();

    /// <summary>Resources that stop only after it has.</summary>
    public IEnumerable<string> DependsOn { get; init; } = [];

    /// <summary>Age at which its failures no longer count; null: never.</summary>
    public TimeSpan? FailureTimeout { get; init; }

    /// <summary>Operations whose failure a demotion ends (<c>onFail: Demote</c>).</summary>
    public IEnumerable<Operation> OnlyDemotedFor { get; init; } = [];

    /// <summary>The definition by which a resource is declared now; null when it is not declared.</summary>
    public static ResourceDefinition? Declared(ClusterSnapshot snapshot, SecretVault vault, string resource) =>
        snapshot.DeclarationOf(resource) is { Resource: var spec } found
            ? new(resource, spec.Agent, found.Metadata.Generation, spec.Parameters, vault.Resolve(
                snapshot, spec.SecretParameters))
            {
                InstanceName = snapshot.Renamed.InstanceNameOf(resource),
                Cloned = snapshot.CloneOf(found.Name()),
                Digest = snapshot.DigestOf(found),
                Files = [.. snapshot.FilesOf(resource).Select(Fingerprints.OfFile)],
                FileVersions = snapshot.FilesOf(resource)
                    .ToDictionary(file => file.Name(), file => Fingerprints.VersionOf(file, snapshot)),
                Secrets = spec.SecretParameters,
                Timeouts = Ending.ToDictionary(
                    ResourceOutcome.Name, kind => ActionTimeouts.Declared(snapshot, resource, kind).ToDuration()),
                DependsOn = snapshot.DependenciesOf(resource).Select(snapshot.Renamed.InstanceNameOf),
                FailureTimeout = FailureCounts.TimeoutOf(snapshot, resource),
            }
            : null;

    /// <summary>
    /// The definition that a resource was started with. What watches or ends it takes this one: a changed declaration
    /// is no failure of what runs, and one that is gone does not keep it from ending.
    /// </summary>
    public static ResourceDefinition? Started(
        ClusterSnapshot snapshot, SecretVault vault, string resource, ResourceRecord? record)
    {
        if (record is not { Agent.Length: > 0 }
            || (ClaimRules.FollowsDeclaration(record) && snapshot.DeclarationOf(resource) is not null))
        {
            return Declared(snapshot, vault, resource);
        }

        var secrets = SecretsOf(snapshot, resource, record);
        var generation = snapshot.DeclarationOf(resource)?.Metadata.Generation ?? 0;
        return new(resource, record.Agent, generation, record.Parameters, vault.Resolve(snapshot, secrets))
        {
            InstanceName = snapshot.Renamed.InstanceNameOf(resource),
            Cloned = snapshot.CloneOf(InstanceNames.ResourceOf(resource)),
            Digest = record.Digest,
            Files = record.Files,
            FileVersions = record.FileVersions,
            Secrets = secrets,
            Timeouts = record.Timeouts,
            DependsOn = record.DependsOn,
            OnlyDemotedFor = snapshot.DeclarationOf(resource)?.Resource.Operations
                .Where(spec => spec.OnFail == OnFail.Demote).Select(spec => spec.Operation) ?? [],
            FailureTimeout = FailureCounts.TimeoutOf(snapshot, resource),
        };
    }

    /// <summary>
    /// Secrets that an instance was started with. Versions that recorded no timeouts recorded none of them either.
    /// </summary>
    public static MapField<string, SecretReference> SecretsOf(
        ClusterSnapshot snapshot, string resource, ResourceRecord record) =>
        record.Timeouts.Count > 0
            ? record.SecretParameters
            : snapshot.DeclarationOf(resource)?.Resource.SecretParameters ?? [];

    /// <summary>
    /// Takes out of a record what it was started with. The digest stays, as failures are counted by it.
    /// </summary>
    public static void RemoveFrom(ResourceRecord record)
    {
        record.Agent = "";
        record.Found = false;
        record.Parameters.Clear();
        record.SecretParameters.Clear();
        record.Timeouts.Clear();
        record.DependsOn.Clear();
        record.Files.Clear();
        record.FileVersions.Clear();
    }

    /// <summary>Puts this into a record, as what it was started with.</summary>
    public void WriteTo(ResourceRecord record)
    {
        RemoveFrom(record);
        record.Agent = Agent;
        record.Digest = Digest;
        record.Parameters.Add(Parameters.ToDictionary());
        record.SecretParameters.Add(Secrets);
        record.Timeouts.Add(Timeouts);
        record.DependsOn.Add(DependsOn);
        record.Files.Add(Files);
        record.FileVersions.Add(FileVersions);
    }
}
