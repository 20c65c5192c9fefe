using System.CommandLine;
using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Md.V1;
using Microkernel.Model;

namespace Microkernel.Cli.Commands.Arrays;

/// <summary>The record of an array, as it was read from the store.</summary>
/// <param name="Resource">The array's resource.</param>
/// <param name="Record">Empty when there is none.</param>
/// <param name="Revision">Of its last change; 0 when there is none.</param>
internal sealed record StoredArray(V1.Object Resource, ArrayRecord Record, long Revision);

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
            ? new StoredArray(resource, ArrayRecord.Parser.ParseFrom(stored.Value), stored.ModRevision)
            : new StoredArray(resource, new ArrayRecord(), Revision: 0);
    }
}
