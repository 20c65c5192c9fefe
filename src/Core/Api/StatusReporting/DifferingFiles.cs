using Google.Protobuf;
using Grpc.Core;
using Microkernel.Kernel;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>Reports the files of this host that a restored cluster will overwrite when its maintenance ends.</summary>
internal sealed class DifferingFiles(SecretVault vault, NodeIdentity self, KernelContext context)
    : Controller, IReportSource
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private List<string> _names = [];

    public event Action? Changed;

    public void AddTo(NodeReport report) => report.DifferingFiles.Add(_names);

    public override void Watch(Triggers on) => on.Change(now => (now.ObjectsRevision, now.History));

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var isHeld = snapshot.Cluster.Maintenance && snapshot.RunsResources(self.Node)
            && (snapshot.History.Id.Length > 0 || BackupProblems.IsAsRestored(snapshot));
        var names = isHeld ? await context.OffloadAsync(() => Find(snapshot)) : [];
        if (!names.SequenceEqual(_names))
        {
            _names = names;
            Changed?.Invoke();
        }

        return isHeld ? Interval : null;
    }

    private List<string> Find(ClusterSnapshot snapshot) =>
    [
        .. snapshot.OfKind(V1.Object.SpecOneofCase.File).Where(file => Differs(snapshot, file.File))
            .Select(file => file.Name()),
    ];

    private bool Differs(ClusterSnapshot snapshot, V1.FileSpec file)
    {
        try
        {
            var declared = file.Secret is { } secret
                ? ByteString.CopyFromUtf8(vault.Resolve(snapshot, secret))
                : file.OwnContent();
            return new FileInfo(file.Path) is { Exists: true, Length: > 0 } found
                && (found.Length != declared.Length || !declared.Span.SequenceEqual(File.ReadAllBytes(file.Path)));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or RpcException)
        {
            // It is not known to be the same.
            return true;
        }
    }
}
