using Etcdserverpb;
using Google.Protobuf;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Store;
using Simulation.Cluster.Fields;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>What stays in the store of objects that have come and gone.</summary>
internal static class Leftovers
{
    [Scenario(2)]
    public static void Objects_ComeAndGoUnderNewNames_LeaveNoRows(Script script)
    {
        var stage = new Stage(script);
        for (var round = 0; round <= LeftoverCollector.RenamesMax; round++)
        {
            var (name, renamed, device) = ($"gone{round}", $"gone{round}-renamed", $"gone{round}-pdu");
            stage.Apply($"Resource {name}; FenceDevice {device} = agent: fence_model");
            script.Within(30, () => stage.Places != "nothing" && script.Leader.Core!.Snapshot.DeviceChecks.Count > 1);
            stage.Rest();
            script.Ask(script.Leader, core => core.Operations.Refresh(new() { Resource = name }, Call));
            Renames.Rename(stage, name, renamed);
            script.Ask(script.Leader, core => core.Operations.Move(new() { Resource = renamed }, Call));
            stage.Delete(renamed).Delete(device).Rest();
        }

        script.Wait(70);

        var left = StoredKeys(script).Where(key => key.Contains("gone", StringComparison.Ordinal)).ToList();
        Expect(left.Count == 0, $"no key is left, but: {string.Join(' ', left)}");
        Expect(stage.Then("Resource gone0").Places.StartsWith("gone0@", StringComparison.Ordinal));
    }

    private static IEnumerable<string> StoredKeys(Script script)
    {
        var root = ByteString.CopyFromUtf8(Table.Root);
        var all = new RangeRequest { Key = root, RangeEnd = KeyPrefix.EndOf(root), Serializable = true };
        var found = script.Ask(
            script.Leader, async core => await core.Get<IKeyValueStore>().RangeAsync(all, core.Process.Ended));
        return found.Kvs.Select(row => row.Key.ToStringUtf8());
    }
}
