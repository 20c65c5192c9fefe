using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver;
using Target = Etcdserverpb.Compare.Types.CompareTarget;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>Gives each volume of the cluster a number, from which its minor and port follow.</summary>
/// <remarks>One key of the store has a line for each number: the volume's name, or nothing where it is free.</remarks>
internal sealed class VolumeNumbers(IDriverSession session)
{
    public const int Count = 400;

    private static readonly ByteString Key = ByteString.CopyFromUtf8("/drivers/drbd/volumes");

    /// <summary>Returns the lines with the volume in the first free one, unless it has one. Pure.</summary>
    public static string[] With(string[] lines, string volume) => Array.IndexOf(lines, "") switch
    {
        _ when lines.Contains(volume) => lines,
        >= 0 and var free => [.. lines[..free], volume, .. lines[(free + 1)..]],
        _ when lines.Length < Count => [.. lines, volume],
        _ => throw new ResourceActionException($"the cluster has {Count} volumes already, which is the limit"),
    };

    public async Task<int> TakeAsync(string volume, CancellationToken deadline) =>
        Array.IndexOf(await ChangeAsync(lines => With(lines, volume), deadline), volume);

    public Task ReleaseAsync(string volume, CancellationToken deadline) =>
        ChangeAsync(lines => [.. lines.Select(line => line == volume ? "" : line)], deadline);

    private async Task<string[]> ChangeAsync(Func<string[], string[]> change, CancellationToken deadline)
    {
        using var channel = DriverSocketChannel.Open(session.CoreSocket);
        var store = new KV.KVClient(channel);
        while (true)
        {
            try
            {
                var stored = (await store.RangeAsync(new() { Key = Key }, cancellationToken: deadline)).Kvs
                    .FirstOrDefault() ?? new();
                var lines = change(stored.Value.ToStringUtf8().Split('\n'));
                var value = ByteString.CopyFromUtf8(string.Join('\n', lines));
                var request = new TxnRequest
                {
                    Compare = { new Compare { Key = Key, Target = Target.Mod, ModRevision = stored.ModRevision } },
                    Success = { new RequestOp { RequestPut = new() { Key = Key, Value = value } } },
                };
                if (value == stored.Value || (await store.TxnAsync(request, cancellationToken: deadline)).Succeeded)
                {
                    return lines;
                }
            }
            catch (RpcException e) when (e.StatusCode == StatusCode.Unavailable)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), deadline);
            }
        }
    }
}
