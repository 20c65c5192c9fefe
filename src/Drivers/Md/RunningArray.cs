using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Kernel;
using Microkernel.Drivers.Md.Policy;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md;

/// <summary>
/// Handles the metadata of an array that runs on this node: at each event of md it carries out what
/// <see cref="RunPolicy"/> decides.
/// </summary>
internal sealed class RunningArray : IDisposable
{
    private const int StepsMax = 16;

    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ReleaseInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>A leg that fails each time is not added more often than this.</summary>
    private static readonly TimeSpan AddInterval = TimeSpan.FromSeconds(30);

    private readonly DriverSetup _setup;
    private readonly HeldRecord _record;
    private readonly KernelArray _kernel;
    private readonly ResourceWatch<RunningArray> _watch;
    private readonly CancellationTokenSource _ended = new();
    private readonly SemaphoreSlim _turn = new(1);
    private bool _isStopping;
    private long? _added;
    private string? _obstacle;

    public RunningArray(string resource, ArraySpec spec, string history, DriverSetup setup)
    {
        (Resource, Spec, _setup) = (resource, spec, setup);
        _record = new HeldRecord(setup.Session, resource, history);
        _kernel = new KernelArray(spec.Name);
        _watch = new ResourceWatch<RunningArray>(setup.State, LookInterval, (_, ended) => TendAsync(ended));
        _watch.Set(resource, this);
        FileEvents.Follow("/proc/mdstat", _watch.Wake, _ended.Token);
        FileEvents.Follow(_kernel.StateFile, _watch.Wake, _ended.Token);
    }

    public string Resource { get; }

    public ArraySpec Spec { get; set; }

    /// <summary>The record as it was last read or written; null before that.</summary>
    public ArrayRecord? Record => _record.Last;

    /// <summary>What the kernel had at the last look.</summary>
    public ArrayState? State { get; private set; }

    /// <summary>Says how it stands; waits for nothing.</summary>
    public ResourceResult Look() =>
        ArrayReport.Of(Resource, Spec, Record, State = _kernel.Look(), _setup.Session.Node, _obstacle);

    /// <summary>Takes the store's history from an operation that is under way.</summary>
    public void Follow(string history)
    {
        _record.Follow(history);
        _watch.Wake();
    }

    /// <summary>Does all that can be done now.</summary>
    public async Task<ResourceResult> TendAsync(CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken);
        try
        {
            for (var steps = 0; steps < StepsMax && await StepAsync(cancellationToken); steps++)
            {
                _obstacle = null;
            }
        }
        catch (IOException e)
        {
            // Also a member that md has not let go of yet: the next look tries again.
            _obstacle = e.Message;
        }
        finally
        {
            _turn.Release();
        }

        return Look();
    }

    /// <summary>Records that the first start is complete.</summary>
    public async Task FinishSetupAsync(CancellationToken deadline)
    {
        await _turn.WaitAsync(deadline);
        try
        {
            var state = _kernel.Look() ?? throw new IOException($"{Spec.Device} was stopped during its start");
            var next = (await _record.ReadAsync(Spec, state, deadline)).Next();
            next.Setup = Setup.Unspecified;
            await StoreAsync(next, deadline);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Ends the array. It is tended meanwhile, because md finishes its writes first.</summary>
    /// <exception cref="IOException">It is still in use.</exception>
    public async Task StopAsync(CancellationToken deadline)
    {
        _isStopping = true;
        try
        {
            var (state, isDirty) = (_kernel.Look(), _kernel.IsDirty);
            await Blocking.RunAsync(_kernel.Stop, deadline);
            _watch.Remove(Resource);
            await _turn.WaitAsync(deadline);
            _turn.Release();
            if (state is not null && !isDirty && _record.IsFresh && state.Working.Count() >= Record!.Needed())
            {
                await WriteSuperblocksAsync(state.Working, isClean: true, deadline);
            }
        }
        finally
        {
            _isStopping = false;
        }
    }

    public void Dispose()
    {
        _ended.Cancel();
        _ended.Dispose();
        _watch.Dispose();
    }

    /// <summary>Returns whether it did something.</summary>
    private async Task<bool> StepAsync(CancellationToken ct)
    {
        if (_kernel.Look() is not { } state)
        {
            return false;
        }

        // An array that has failed is let go without the store: the node may have no quorum, and has to stop it.
        var step = state.SlotsInSync.Count < (Record is { Legs.Count: > 0 } ? Record.Needed() : Spec.Legs.Count - 1)
            ? RunPolicy.AfterFailure(state)
            : RunPolicy.Next(await _record.ReadAsync(Spec, state, ct), state);
        if (!_setup.Session.IsActive)
        {
            // The instance that acts changes the record.
            _record.IsFresh = false;
            return false;
        }

        switch (step)
        {
            case Step.Store(var next, var blocked):
                await StoreAsync(next, ct);
                // A leg continues without another only if its superblock says so: a restore may undo the record.
                var unwritten = await WriteSuperblocksAsync(state.Members.Where(one => one.InSync), isClean: false, ct);
                return blocked.Count > 0 && unwritten.Count > 0
                    ? await DoAsync(() => unwritten.ForEach(_kernel.Fail), ct)
                    : await DoAsync(() => blocked.ToList().ForEach(_kernel.Unblock), ct);
            case Step.Abandon(var blocked):
                return await DoAsync(() => blocked.ToList().ForEach(_kernel.Unblock), ct);
            case Step.Fail(var member):
                return await DoAsync(() => _kernel.Fail(member), ct);
            case Step.Remove(var member):
                return await ReconfigureAsync(() => _kernel.Remove(member), ct);
            case Step.Activate:
                return await DoAsync(_kernel.Activate, ct);
            case Step.Recover when !_isStopping:
                await ReconfigureAsync(_kernel.Recover, ct);
                // md says "idle" for a moment longer.
                return false;
            case Step.Seek(var slot) when !_isStopping:
                if (state.SyncAction == "idle")
                {
                    await ReconfigureAsync(_kernel.Freeze, ct);
                }

                return await SeekAsync(Record!, slot, ct);
            default:
                return false;
        }
    }

    private static async Task<bool> DoAsync(Action change, CancellationToken ct)
    {
        await Blocking.RunAsync(change, ct);
        return true;
    }

    /// <summary>
    /// Makes a change for which newer kernels first wait for all writes. Those may in turn wait for this driver, so it
    /// releases them meanwhile, where that needs no new record.
    /// </summary>
    private async Task<bool> ReconfigureAsync(Action change, CancellationToken ct)
    {
        var done = DoAsync(change, ct);
        while (await Task.WhenAny(done, Task.Delay(ReleaseInterval, _setup.Time, CancellationToken.None)) != done)
        {
            if (_kernel.Look() is not { } state)
            {
                break;
            }

            var step = RunPolicy.Next(Record!, state);
            if (step is Step.Abandon(var blocked))
            {
                await DoAsync(() => blocked.ToList().ForEach(_kernel.Unblock), ct);
            }
            else if (step is Step.Activate)
            {
                await DoAsync(_kernel.Activate, ct);
            }
        }

        return await done;
    }

    private async Task<bool> SeekAsync(ArrayRecord record, int slot, CancellationToken ct)
    {
        var node = record.Legs[slot].Node;
        if (_added is { } last && _setup.Time.GetElapsedTime(last) < AddInterval)
        {
            return false;
        }

        var disk = Spec.Legs.TryGetValue(node, out var leg) ? await DiskFinder.ReadAsync(node, leg, ct) : null;
        _obstacle = disk is null
            ? "its disk does not answer"
            : ReturnPolicy.Objection(record, slot, disk, Spec, DiskFinder.SectorBytesOf(Spec.Name));
        if (disk is null || _obstacle is not null)
        {
            return false;
        }

        var next = ReturnPolicy.Admit(record, slot, disk, ArrayStarter.NewUuid());
        await StoreAsync(next, ct);
        _added = _setup.Time.GetTimestamp();
        return await ReconfigureAsync(
            () => _kernel.Add(next, slot, disk.Path, () => Prepare(next, slot, disk.Path)), ct);
    }

    /// <summary>Writes the metadata of a leg that is added; returns its bitmap if it gets only what it lacks.</summary>
    private byte[]? Prepare(ArrayRecord record, int slot, string path)
    {
        if (_kernel.KeepsBitmap && record.Legs[slot].IsInBitmap())
        {
            LegMetadata.WriteSuperblock(path, record, slot);
            return LegMetadata.ReadBitmap(path);
        }

        LegMetadata.Format(path, record, slot);
        if (record.Level == 1 && !_kernel.KeepsBitmap)
        {
            LegMetadata.FillBitmap(path);
        }

        return null;
    }

    private async Task StoreAsync(ArrayRecord next, CancellationToken ct)
    {
        await _record.WriteAsync(next, ct);
        if (next.Legs.All(leg => leg.State == LegState.Current))
        {
            _added = null;
        }
    }

    /// <summary>Returns the members that could not be written to.</summary>
    private async Task<List<Member>> WriteSuperblocksAsync(
        IEnumerable<Member> members, bool isClean, CancellationToken ct)
    {
        List<Member> unwritten = [];
        foreach (var member in members)
        {
            try
            {
                await Blocking.RunAsync(
                    () => LegMetadata.WriteSuperblock($"/dev/{member.Device}", Record!, member.Slot!.Value, isClean),
                    ct);
            }
            catch (IOException)
            {
                unwritten.Add(member);
            }
        }

        return unwritten;
    }
}
