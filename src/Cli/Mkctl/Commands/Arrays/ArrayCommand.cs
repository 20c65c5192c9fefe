using System.CommandLine;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Md.V1;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Arrays;

/// <summary>The record of an array, as it was read from the store.</summary>
/// <param name="Resource">The array's resource.</param>
/// <param name="Key">Where it is in the store.</param>
/// <param name="Record">Empty when there is none.</param>
/// <param name="Revision">Of its last change; 0 when there is none.</param>
internal sealed record StoredArray(V1.Object Resource, ByteString Key, ArrayRecord Record, long Revision);

/// <summary>A command about the record that the md driver keeps of an array: the array need not run for it.</summary>
internal abstract class ArrayCommand : ClusterCommand
{
    private const string Agent = "md:array";

    private readonly Argument<string> _resource = new("RESOURCE") { Description = $"The resource of {Agent}." };

    /// <summary>Creates the command.</summary>
    protected ArrayCommand(string name, string description, CommandEnvironment environment)
        : base(name, description, environment) => Add(_resource);

    /// <summary>Creates <c>mkctl md</c>.</summary>
    public static Command All(CommandEnvironment environment) =>
        new("md", "Arrays of the hosts' disks: which legs are current.")
        {
            new ArrayShowCommand(environment),
            new ArrayAcceptCommand(environment),
            new ArrayForgetCommand(environment),
        };

    /// <summary>
    /// Changes the record of an array that does not run, or deletes it for null, and has the start tried again.
    /// </summary>
    /// <exception cref="CommandFailure">It runs, or the record has changed since it was read.</exception>
    protected static async Task ReplaceAsync(
        CommandSession session, StoredArray array, ArrayRecord? next, CancellationToken cancellation)
    {
        var (name, key) = (array.Resource.Name(), array.Key);
        var change = next is null
            ? new RequestOp { RequestDeleteRange = new DeleteRangeRequest { Key = key } }
            : new RequestOp { RequestPut = new PutRequest { Key = key, Value = next.ToByteString() } };
        var same = new Compare { Key = key, Target = Compare.Types.CompareTarget.Mod, ModRevision = array.Revision };
        var answer = await session.CallAsync(
            $"Changing the record of {name}",
            (invoker, options) =>
                new KV.KVClient(invoker).TxnAsync(new TxnRequest { Compare = { same }, Success = { change } }, options),
            cancellation);
        if (!answer.Succeeded)
        {
            throw new CommandFailure(
                ExitCodes.Conflict, $"The record of {name} has changed meanwhile; nothing was changed.",
                $"See 'mkctl md show {name}'.");
        }

        await session.CallAsync(
            $"Cleaning up {name}",
            (invoker, options) => new OperationService.OperationServiceClient(invoker)
                .CleanupAsync(new CleanupRequest { Resource = name }, options),
            cancellation);
    }

    /// <summary>Refuses an array that is started.</summary>
    /// <exception cref="CommandFailure">It is.</exception>
    protected static async Task RequireDownAsync(CommandSession session, string name, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync($"Looking for {name}", cancellation);
        if (status.Resources.Where(resource => resource.Name == name).SelectMany(resource => resource.Instances)
            .FirstOrDefault(instance => instance.State == RunState.Started) is { } running)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{name} runs on {running.Node}; nothing was changed.",
                $"This is for an array that does not start. See 'mkctl md show {name}'.");
        }
    }

    /// <summary>Reads the record of the array that the user names.</summary>
    /// <exception cref="CommandFailure">There is no such array.</exception>
    protected async Task<StoredArray> ReadAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_resource);
        var all = await DeclaredObjects.ListAsync(session, null, cancellation);
        var resource = DeclaredObjects.Resource(all, name);
        if (resource.Resource?.Agent != Agent)
        {
            var arrays = all.Where(o => o.Resource?.Agent == Agent).Select(o => o.Name())
                .DefaultIfEmpty("there is none");
            throw CommandFailure.Usage("RESOURCE", name, $"a resource of {Agent}: {string.Join(", ", arrays)}");
        }

        var key = ByteString.CopyFromUtf8(
            $"/drivers/md/{(resource.Resource.InstanceName.Length > 0 ? resource.Resource.InstanceName : name)}");
        var answer = await session.ReadAsync(
            $"Reading the record of {name}",
            (invoker, options) => new KV.KVClient(invoker).RangeAsync(new RangeRequest { Key = key }, options),
            cancellation);
        return answer.Kvs is [var stored]
            ? new StoredArray(resource, key, ArrayRecord.Parser.ParseFrom(stored.Value), stored.ModRevision)
            : new StoredArray(resource, key, new ArrayRecord(), Revision: 0);
    }
}
