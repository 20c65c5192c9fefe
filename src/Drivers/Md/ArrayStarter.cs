using System.Collections;
using System.Security.Cryptography;
using Google.Protobuf;
using Microkernel.Driver;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Kernel;
using Microkernel.Drivers.Md.Policy;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md;

/// <summary>Carries out what <see cref="StartPolicy"/> decides.</summary>
internal sealed class ArrayStarter(ResourceOperation operation, ArraySpec spec, RecordStore store, TimeProvider time)
{
    private const int TriesMax = 10;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);

    private readonly KernelArray _kernel = new(spec.Name);
    private readonly string _history = RecordStore.HistoryOf(operation);

    public static HostTool Modprobe { get; } = new("modprobe", "kmod", TimeSpan.FromMinutes(2));

    public static ByteString NewUuid() => ByteString.CopyFrom(RandomNumberGenerator.GetBytes(16));

    /// <summary>Assembles the array; returns its record.</summary>
    /// <remarks>It tries for a while: a session may be about to log in, or a leg fail during the start.</remarks>
    /// <exception cref="ResourceActionException">It does not start; the message says why.</exception>
    public async Task<ArrayRecord> StartAsync(CancellationToken deadline)
    {
        if (!Directory.Exists("/sys/module/raid456"))
        {
            await Modprobe.RunAsync(deadline, "raid456");
        }

        // The disk of a node that is off would keep a read waiting until its session has timed out.
        var legs = spec.Legs.Where(leg => operation.Nodes.All(node => node.Name != leg.Key || node.Online)).ToList();
        for (var tries = 1; ; tries++)
        {
            try
            {
                var disks = await DiskFinder.ReadAllAsync(legs, deadline);
                switch (new StartPolicy(operation.Resource, spec, disks, NewUuid).Decide(
                    await ReadRecordAsync(deadline), (ulong)time.GetUtcNow().ToUnixTimeSeconds()))
                {
                    case Verdict.Start start:
                        return await AssembleAsync(start, deadline);
                    case Verdict.Refusal refusal when tries == TriesMax || disks.Count == legs.Count:
                        throw new ResourceActionException(refusal.Reason);
                }
            }
            catch (IOException) when (tries < TriesMax)
            {
                // The next try finds which legs are left.
            }

            await Task.Delay(Pause, time, deadline);
        }
    }

    private async Task<ArrayRecord> ReadRecordAsync(CancellationToken deadline)
    {
        var record = await store.ReadAsync(deadline) ?? new ArrayRecord();
        if (record.History != _history)
        {
            // Stored even if the start is refused: what an operator accepts from now on is of this history.
            record = record.CarriedInto(_history);
            await store.WriteAsync(record, deadline);
        }

        return record;
    }

    private async Task<ArrayRecord> AssembleAsync(Verdict.Start start, CancellationToken deadline)
    {
        if (_kernel.IsOurs)
        {
            await Blocking.RunAsync(_kernel.Stop, deadline);
        }

        // md forgets the bitmap of a mirror that starts with one leg. Until that is marked again, nothing relies on it.
        start.Record.Holder = operation.Node;
        start.Record.History = _history;
        var record = start.Record.WithoutBitmap();
        await store.WriteAsync(record, deadline);
        await Blocking.RunAsync(() => Assemble(record, start.Disks), deadline);
        if (start.Record.Legs.Any(leg => leg.IsInBitmap()))
        {
            start.Record.Generation = record.Generation;
            record = start.Record.Next();
            await store.WriteAsync(record, deadline);
        }

        return record;
    }

    private void Assemble(ArrayRecord record, IReadOnlyDictionary<int, Disk> disks)
    {
        var current = record.Slots(LegState.Current).ToDictionary(slot => slot, slot => disks[slot].Path);
        var isDirty = record.Setup == Setup.Unspecified && current.Keys.Any(slot => !disks[slot].Superblock!.IsClean);
        foreach (var (slot, disk) in disks)
        {
            if (record.Setup != Setup.Unspecified || (!current.ContainsKey(slot) && !disk.Superblock!.IsClaimed))
            {
                LegMetadata.Format(disk.Path, record, slot);
            }
            else if (current.ContainsKey(slot))
            {
                LegMetadata.WriteSuperblock(disk.Path, record, slot);
            }
        }

        _kernel.Create();
        if (record.Level == 5)
        {
            foreach (var (slot, path) in current)
            {
                LegMetadata.RepairLog(path, record, slot);
            }

            _kernel.Assemble(record, current, isDirty);
        }
        else if (_kernel.KeepsBitmap)
        {
            AssembleWithBitmap(record, current);
        }
        else
        {
            foreach (var path in current.Values)
            {
                LegMetadata.FillBitmap(path);
            }

            _kernel.Assemble(record, current, isDirty && current.Count == record.Legs.Count);
        }
    }

    private void AssembleWithBitmap(ArrayRecord record, Dictionary<int, string> current)
    {
        // md reads the bitmap of one leg, and a crash may have come between the writes of the two.
        var bitmap = new byte[LegMetadata.BitmapBytes];
        current.Values.Select(path => new BitArray(LegMetadata.ReadBitmap(path)))
            .Aggregate((all, one) => all.Or(one)).CopyTo(bitmap, 0);
        foreach (var path in current.Values)
        {
            LegMetadata.WriteBitmap(path, bitmap);
        }

        var isWhole = current.Count == record.Legs.Count;
        _kernel.Assemble(record, current, isDirty: isWhole);
        if (!isWhole)
        {
            _kernel.Mark(record, bitmap);
        }
    }
}
