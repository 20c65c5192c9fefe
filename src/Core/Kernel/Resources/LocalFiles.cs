using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;
using Severity = Microkernel.V1.Severity;

namespace Microkernel.Kernel.Resources;

/// <summary>Has a driver write the declared Files on this host, and reports those that it cannot (ADR 0036).</summary>
internal sealed class LocalFiles(
    DriverRegistry drivers, DriverGracePeriod gracePeriod, ClusterTracker tracker, SecretVault vault,
    HostClaims claims, EventRecorder events, KernelOptions options, NodeIdentity self, TimeProvider time)
    : IReportSource
{
    /// <summary>The driver of these agents is the one that writes files.</summary>
    private const string DriverClass = "ocf";

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, FileReport> _reports = [];

    /// <summary>By the name of a File, so that nothing is written while an agent reads an earlier version.</summary>
    private readonly Dictionary<string, FifoLock> _turns = [];

    private readonly FileTurns _agents = new();

    /// <summary>By the name of a File, the digest of what this core last wrote.</summary>
    private readonly Dictionary<string, string> _placed = [];

    /// <summary>The Files that have come into place, and whether an attempt to write them had failed.</summary>
    private readonly Dictionary<string, bool> _arrivals = [];
    private ulong _sequence;

    public event Action? Changed;

    /// <summary>Whether it is worth asking: the driver is there, or is not about to come.</summary>
    public bool IsSettled => drivers.Active(Capability.Files) is not null
        || gracePeriod.Of(DriverClass) is AbsenceKind.Missing or AbsenceKind.Silent;

    /// <summary>
    /// Why a resource cannot have its files on a node, by the node's report; null when nothing is in the way.
    /// </summary>
    public static string? WhyUnfit(ClusterSnapshot snapshot, string node, string resource)
    {
        foreach (var file in snapshot.FilesOf(resource))
        {
            if (!snapshot.Reports.TryGetValue(node, out var report))
            {
                break;
            }

            if (report.Files.GetValueOrDefault(file.Name()) is { Error: { Length: > 0 } error })
            {
                return error;
            }
        }
        return null;
    }

    public void AddTo(NodeReport report) => report.Files.Add(_reports);

    /// <summary>Whether a File has come into place since this was last asked.</summary>
    public bool TakeArrival(string name, out bool wasMissing) => _arrivals.Remove(name, out wasMissing);

    /// <summary>The first of some Files that was not in place when it was last put, and why; null for none.</summary>
    private string? LastError(IEnumerable<Object> files) =>
        files.Select(file => _reports.GetValueOrDefault(file.Name())?.Error)
            .FirstOrDefault(error => error is { Length: > 0 });

    /// <summary>Puts Files in place for an action that changes nothing; answers as <see cref="PutAsync"/>.</summary>
    public async Task<string?> PutForProbeAsync(IEnumerable<Object> files, CancellationToken ct) =>
        tracker.Current.IsInMaintenance(self.Node) ? null : LastError(files) ?? await PutAsync(files, ct);

    /// <summary>Restores Files that were removed by hand. A stop goes ahead whether that works or not.</summary>
    public async Task PutForStopAsync(IEnumerable<Object> files)
    {
        try
        {
            await PutForProbeAsync(files, CancellationToken.None);
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.Unavailable)
        {
            // The resource may have another driver than the one that writes files.
        }
    }

    /// <summary>Puts Files in place as they are declared now; answers why one is not, or null.</summary>
    /// <exception cref="RpcException">UNAVAILABLE: this core has yet to catch up with the store, or the driver is
    /// restarting.</exception>
    public async Task<string?> PutAsync(IEnumerable<Object> files, CancellationToken ct)
    {
        await Task.WhenAll(files.Select(async file =>
        {
            using var turn = await TurnOf(file).EnterAsync(ct);
            await PutOneAsync(file.Name(), ct);
        }));
        return LastError(files);
    }

    /// <summary>
    /// Writes stand-ins for the Files of a resource that are not known to be in place, and returns a definition whose
    /// parameters name those instead. Null where there is none.
    /// </summary>
    /// <remarks>Earlier contents, if they are given, get stand-ins of their own.</remarks>
    public async Task<ResourceDefinition?> WithStandInsAsync(
        ResourceDefinition definition, List<Object>? earlier = null, bool evenIfInPlace = false)
    {
        var paths = new Dictionary<string, string>();
        foreach (var file in (earlier ?? tracker.Current.FilesOf(definition.Name))
            .Where(file => evenIfInPlace || !IsInPlace(file))
            .Where(file => definition.Parameters.Values.Contains(file.File.Path)))
        {
            using var lease = await UseDriverAsync(file.Name(), CancellationToken.None);
            var (snapshot, sequence) = Newest();
            var path = StandInOf(file, isEarlier: earlier is not null);
            var standIn = new V1.FileSpec(file.File) { Path = path, Owner = "", Group = "", Mode = "0700" };
            if (lease is not null
                && await CallAsync(lease.Driver, snapshot, standIn, sequence, CancellationToken.None) is { Error: "" })
            {
                paths[file.File.Path] = standIn.Path;
            }
        }

        return paths.Count == 0 ? null : definition with
        {
            Parameters = definition.Parameters.ToDictionary(
                pair => pair.Key, pair => paths.GetValueOrDefault(pair.Value, pair.Value)),
        };
    }

    /// <summary>The Files that a resource was started with, as far as this host has other contents now.</summary>
    public IEnumerable<Object> EarlierOf(ResourceDefinition definition, Dictionary<V1.SecretReference, string> secrets)
    {
        var snapshot = tracker.Current;
        return
            from file in definition.Files.Count == 0 ? [] : snapshot.OfKind(Object.SpecOneofCase.File)
            let declared = Fingerprints.OfFile(file)
            from digest in definition.Files
            let earlier = VersionOf(file, definition.InstanceName, digest)
            where earlier?.Path == file.File.Path
            let secret = earlier.Secret is null ? null : secrets.GetValueOrDefault(earlier.Secret)
            where secret is not null || digest != declared || _placed.GetValueOrDefault(file.Name(), digest) != digest
            select new Object { Metadata = file.Metadata, File = WithSecret(earlier, secret) };
    }

    /// <summary>
    /// The Files that a parameter named at a resource's start, and whose paths the cluster has given up since. They are
    /// named by their digests, and can only get stand-ins.
    /// </summary>
    public IEnumerable<Object> DeletedOf(ResourceDefinition definition, Dictionary<V1.SecretReference, string> secrets)
    {
        var snapshot = tracker.Current;
        return
            from digest in definition.Files
            let earlier = EarlierVersion(definition.InstanceName, digest)
            where earlier is not null && definition.Parameters.Values.Contains(earlier.Path)
                && snapshot.OfKind(Object.SpecOneofCase.File).All(file => file.File.Path != earlier.Path)
            select Unnamed(
                digest, WithSecret(earlier, earlier.Secret is null ? null : secrets.GetValueOrDefault(earlier.Secret)));
    }

    /// <summary>The digests of the Files that a resource has come to need since it was started.</summary>
    public IEnumerable<string> AddedSince(string instance, ResourceRecord started) =>
        tracker.Current.FilesOf(tracker.Current.Renamed.NameOf(instance))
            .Where(file => !HasVersionOf(file, instance, started.Files)).Select(Fingerprints.OfFile);

    /// <summary>Waits until an agent may read its Files, and until no other reads those that get replaced.</summary>
    public Task<IDisposable?> UseAsync(ResourceDefinition definition, List<Object> replaced, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var read = snapshot.OfKind(Object.SpecOneofCase.File)
            .Where(file => definition.Parameters.Values.Contains(file.File.Path)
                || HasVersionOf(file, definition.InstanceName, definition.Files))
            .Concat(snapshot.FilesOf(definition.Name));
        return _agents.EnterAsync(
            definition.Name, [.. read.Select(one => one.File.Path)], [.. replaced.Select(one => one.File.Path)], ct);
    }

    /// <summary>Calls an agent with earlier contents of some Files, and then puts the declared ones back.</summary>
    public async Task<T> WithEarlierAsync<T>(List<Object> changed, Func<Task<T>> call)
    {
        if (changed is not [var file, .. var others])
        {
            return await call();
        }

        using var turn = await TurnOf(file).EnterAsync(CancellationToken.None);
        try
        {
            await PutOneAsync(file.Name(), CancellationToken.None, file);
            return await WithEarlierAsync(others, call);
        }
        finally
        {
            await PutOneAsync(file.Name(), CancellationToken.None);
        }
    }

    /// <summary>Has files removed that are no longer declared, unless a resource may still read them.</summary>
    /// <param name="inUse">Values of the parameters that resources run with here.</param>
    /// <param name="ct">Ends it.</param>
    public async Task PruneAsync(IEnumerable<string> inUse, CancellationToken ct)
    {
        var (snapshot, sequence) = Newest();
        foreach (var name in _reports.Keys.Where(name => snapshot.Find(Object.SpecOneofCase.File, name) is null))
        {
            Report(name, new FileReport());
        }

        // What a restore has left undeclared still reads its files, of which the backup has no copy.
        if (snapshot.Resources.Notable.Any(pair => Claims.IsForgotten(snapshot, pair.Key))
            || snapshot.Members.Values.Any(StoreHistory.IsUnmet))
        {
            return;
        }

        // What was deleted together with its file stops first.
        if (!snapshot.Deletions.IsEmpty || drivers.Active(Capability.Files) is not { IsIdle: false } driver)
        {
            return;
        }

        var keep = snapshot.OfKind(Object.SpecOneofCase.File)
            .SelectMany(file => new[] { file.File.Path, StandInOf(file), StandInOf(file, isEarlier: true) })
            .Concat(snapshot.EarlierFiles.Concat(claims.Files)
                .Select(earlier => StandInOf(Unnamed(earlier.Key, earlier.Value), isEarlier: true)))
            .Concat(inUse)
            .Concat(snapshot.OfKind(Object.SpecOneofCase.Resource)
                .SelectMany(resource => resource.Resource.Parameters.Values));
        await driver.Files.PruneFilesAsync(
            new PruneFilesRequest
            {
                DriverGeneration = driver.Generation,
                Sequence = sequence,
                Keep = { keep.Where(path => path.StartsWith('/')).Distinct() },
            },
            deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
    }

    private static V1.FileSpec WithSecret(V1.FileSpec file, string? value) =>
        value is null ? file : new(file) { Text = value, Mode = file.EffectiveMode() };

    private static Object Unnamed(string digest, V1.FileSpec file) =>
        new() { Metadata = new() { Name = digest }, File = file };

    private V1.FileSpec? VersionOf(Object file, string instance, string digest) =>
        digest == Fingerprints.OfFile(file) ? file.File : EarlierVersion(instance, digest);

    private V1.FileSpec? EarlierVersion(string instance, string digest) =>
        tracker.Current.EarlierFiles.GetValueOrDefault(digest) ?? claims.FileOf(instance, digest);

    private bool HasVersionOf(Object file, string instance, IEnumerable<string> digests) =>
        digests.Any(digest => VersionOf(file, instance, digest)?.Path == file.File.Path);

    private FifoLock TurnOf(Object file)
    {
        KernelContext.AssertCurrent();
        _turns.TryAdd(file.Name(), new FifoLock());
        return _turns[file.Name()];
    }

    private bool IsInPlace(Object file) =>
        tracker.Current.Find(Object.SpecOneofCase.File, file.Name()) is not null && LastError([file]) is null
        && (!tracker.Current.IsInMaintenance(self.Node)
            || _placed.GetValueOrDefault(file.Name()) == Fingerprints.OfFile(file));

    /// <summary>It keeps its name, from which some agents take that of the service.</summary>
    private string StandInOf(Object file, bool isEarlier = false) => Path.Join(
        Path.GetDirectoryName(options.Socket), isEarlier ? "earlier-files" : "files", file.Name(),
        Path.GetFileName(file.File.Path));

    private async Task<DriverLease?> UseDriverAsync(string name, CancellationToken ct)
    {
        var lease = await drivers.UseAsync(registry => registry.Active(Capability.Files), "file " + name, ct);
        return lease is null && gracePeriod.Of(DriverClass) == AbsenceKind.Brief
            ? throw new NoDriverException(self.Node, $"File/{name}")
            : lease;
    }

    private async Task PutOneAsync(string name, CancellationToken ct, Object? earlier = null)
    {
        using var lease = await UseDriverAsync(name, ct);
        var (snapshot, sequence) = Newest();
        if ((earlier ?? snapshot.Find(Object.SpecOneofCase.File, name)) is not { File: var file } version)
        {
            return;
        }
        _placed[name] = Fingerprints.OfFile(version);

        var answer = lease is null
            ? new PutFileResponse
            {
                Error = $"no driver writes files there; that takes the driver {DriverClass}",
            }
            : await CallAsync(lease.Driver, snapshot, file, sequence, ct);
        var wasMissing = LastError([version]) is not null;
        if (answer.Error.Length == 0 && (answer.Written || wasMissing))
        {
            _arrivals[name] = wasMissing || _arrivals.GetValueOrDefault(name);
        }

        Report(name, new FileReport
        {
            Error = answer.Error.Length == 0
                ? ""
                : $"File/{name} cannot be written to {file.Path} on {self.Node}: {answer.Error}",
            SavedIn = answer.SavedIn,
        });
        if (answer.Replaced.Length > 0)
        {
            events.Record(EventFactory.About(
                "File", name, "FileReplaced", answer.WasFirst ? Severity.Info : Severity.Warning,
                $"{file.Path} on {self.Node} {answer.Replaced}", ("path", file.Path)));
        }
    }

    private async Task<PutFileResponse> CallAsync(
        DriverConnection driver, ClusterSnapshot snapshot, V1.FileSpec file, ulong sequence, CancellationToken ct)
    {
        try
        {
            var request = new PutFileRequest
            {
                DriverGeneration = driver.Generation,
                Sequence = sequence,
                Path = file.Path,
                Content = file.Secret is { } secret
                    ? ByteString.CopyFromUtf8(vault.Resolve(snapshot, secret))
                    : file.OwnContent(),
                Owner = file.Owner,
                Group = file.Group,
                Mode = Convert.ToUInt32(file.EffectiveMode(), 8),
            };
            return await driver.Files.PutFileAsync(
                request, deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct);
        }
        catch (RpcException e) when (!ct.IsCancellationRequested && e.StatusCode != StatusCode.Unavailable)
        {
            return new PutFileResponse
            {
                Error = e.StatusCode == StatusCode.DeadlineExceeded
                ? "the disk or the driver does not respond"
                : e.Status.Detail
            };
        }
    }

    /// <summary>The store, and a number by which the driver tells which of two calls knew more of it.</summary>
    private (ClusterSnapshot Snapshot, ulong Sequence) Newest()
    {
        // A core that has just started knows the files of before it went down, or none, until it sees its own report.
        _sequence++;
        return tracker.Current.HasReportOf(self)
            ? (tracker.Current, _sequence)
            : throw new RpcException(
                new Status(StatusCode.Unavailable, $"{self.Node} has yet to catch up with the cluster"));
    }

    private void Report(string name, FileReport report)
    {
        if (report.Equals(_reports.GetValueOrDefault(name) ?? new FileReport()))
        {
            return;
        }

        if (report is { Error: "", SavedIn: "" })
        {
            _reports.Remove(name);
        }
        else
        {
            _reports[name] = report;
        }

        Changed?.Invoke();
    }
}
