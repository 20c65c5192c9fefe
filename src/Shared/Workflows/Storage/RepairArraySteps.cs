using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Md.V1;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Changes or deletes the md driver's record of an array, and has the array's start tried again.</summary>
internal sealed class RepairArraySteps(Job job, JobCalls calls) : JobSteps
{
    private const string Agent = "md:array";

    private RepairArrayJob Repair => job.Spec.RepairArray;

    private string Name => Repair.Resource;

    private string Show => $"'mkctl md show {Name}'";

    private JobStep.Fail RecordChanged =>
        new($"The record of {Name} has changed meanwhile.", JobFailureKind.Conflict, $"See {Show}.");

    protected override async Task<JobStep> TakeAsync()
    {
        if (job.Phase == JobPhase.Cleaning)
        {
            await calls.CleanupAsync(Name);
            return new JobStep.Finish();
        }

        var array = await calls.GetAsync("Resource", Name);
        if (array.Resource.Agent != Agent)
        {
            throw Mistakes.Invalid("resource", Name, $"a resource of {Agent}");
        }

        var key = ByteString.CopyFromUtf8($"/drivers/md/{array.InstanceName()}");
        var found = await calls.ReadAsync(
            (core, options) => new KV.KVClient(core).RangeAsync(new RangeRequest { Key = key }, options));
        var stored = found.Kvs.FirstOrDefault() ?? new();
        var record = ArrayRecord.Parser.ParseFrom(stored.Value);
        return job.Phase switch
        {
            JobPhase.Checking => await CheckAsync(array, record, stored.ModRevision),
            JobPhase.Writing => await WriteAsync(key, record, stored.ModRevision),
            _ => Unknown,
        };
    }

    private async Task<JobStep> CheckAsync(V1.Object array, ArrayRecord record, long revision)
    {
        var (nodes, legs) = (Repair.AcceptedNodes, ArrayLegs.NodesOf(array));
        if (!Repair.Forget && (nodes.Count != legs.Count - 1 || legs.Except(nodes).Count() != 1))
        {
            throw Mistakes.Invalid("nodes", string.Join(' ', nodes), $"all but one of {string.Join(", ", legs)}");
        }

        if ((await calls.StatusAsync()).Of([Name]).SelectMany(resource => resource.Instances)
            .FirstOrDefault(instance => instance.State == RunState.Started) is { } running)
        {
            return new JobStep.Fail(
                $"{Name} runs on {running.Node}; nothing was changed.", JobFailureKind.Refused,
                $"This is for an array that does not start. See {Show}.");
        }

        if (record.Legs.FirstOrDefault(leg => nodes.Contains(leg.Node) && leg.State == LegState.Empty) is { } empty)
        {
            return new JobStep.Fail(
                $"The leg of {empty.Node} has no usable data; nothing was changed.", JobFailureKind.Refused,
                $"Bring a current leg back ({Show}), or restore the data from a backup.");
        }

        if (Repair.HasRecordRevision && Repair.RecordRevision != revision)
        {
            return RecordChanged;
        }

        Repair.RecordRevision = revision;
        return new JobStep.Enter(JobPhase.Writing);
    }

    private async Task<JobStep> WriteAsync(ByteString key, ArrayRecord record, long revision)
    {
        var isWritten = Repair.Forget ? revision == 0 : record.Accepted.Equals(Repair.AcceptedNodes);
        if (!isWritten && !await TryWriteAsync(key, record))
        {
            // The write of a lost runner may just have arrived.
            return RecordChanged with { MustLast = revision == Repair.RecordRevision };
        }

        job.Situation = $"The record is changed; 'mkctl cleanup {Name}' tries the start again.";
        return new JobStep.Enter(JobPhase.Cleaning);
    }

    private async Task<bool> TryWriteAsync(ByteString key, ArrayRecord record)
    {
        record.Accepted.Clear();
        record.Accepted.Add(Repair.AcceptedNodes);
        var change = Repair.Forget
            ? new RequestOp { RequestDeleteRange = new DeleteRangeRequest { Key = key } }
            : new RequestOp { RequestPut = new PutRequest { Key = key, Value = record.ToByteString() } };
        var same = new Compare
        {
            Key = key,
            Target = Compare.Types.CompareTarget.Mod,
            ModRevision = Repair.RecordRevision,
        };
        var request = new TxnRequest { Compare = { same }, Success = { change } };
        return (await calls.ChangeAsync((core, options) => new KV.KVClient(core).TxnAsync(request, options))).Succeeded;
    }
}
