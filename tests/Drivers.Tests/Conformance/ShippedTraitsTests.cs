using Google.Protobuf;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd;
using Microkernel.Drivers.Drbd.Pools;
using Microkernel.Drivers.Fencing.Agents;
using Microkernel.Drivers.Iscsi.Targets;
using Microkernel.Drivers.Libvirt;
using Microkernel.Drivers.Ocf;
using Microkernel.Drivers.Restic;
using Microkernel.Drivers.Xen.Domains;
using Microkernel.EtcdGateway;
using Microkernel.Model.Agents;

namespace Microkernel.Drivers.Tests.Conformance;

/// <summary>The model's copy of the traits that our drivers declare.</summary>
public sealed class ShippedTraitsTests
{
    [Fact]
    public void Copy_IsWhatTheDriversDeclare()
    {
        Agent[] own =
        [
            DrbdCatalogue.Describe("drbd:resource"), PoolCatalogue.Pool, PoolCatalogue.Volume,
            TargetCatalogue.Describe("iscsi:target"), DomainCatalogue.Agent, LibvirtCatalogue.Domain,
            ResticCatalogue.Repository, new() { Name = "etcd:gateway", Traits = GatewayAgent.Traits },
        ];
        var declared = own.Select(agent => $"{agent.Name} {agent.Traits}")
            .Concat(OcfAgentTraits.All.Concat(FenceAgentTraits.All).Select(one => $"{one.Key} {one.Value}")).ToList();

        // As the core does, this reads the bytes of one message as the other.
        var copied = AgentTraitsTable.ShippedNames.Select(name =>
            $"{name} {AgentTraits.Parser.ParseFrom(AgentTraitsTable.Shipped.Of(name).ToByteString())}").ToList();

        List<string> changes =
        [
            .. copied.Except(declared).Select(line => $"- {line}"),
            .. declared.Except(copied).Select(line => $"+ {line}"),
        ];
        Assert.True(changes.Count == 0, $"change Model/Agents/shipped-traits.txt:\n{string.Join('\n', changes)}");
    }
}
