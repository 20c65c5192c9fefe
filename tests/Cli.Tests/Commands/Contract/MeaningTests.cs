using Microkernel.Cli.Tests.Cluster;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands.Contract;

/// <summary>What was most likely meant is done, or said.</summary>
public class MeaningTests
{
    [Theory]
    [InlineData("set ip target-role=Stopped", "next: Did you mean: mkctl disable ip\n")]
    [InlineData("set ip target_role=Started", "next: Did you mean: mkctl enable ip\n")]
    [InlineData("set ip is-managed=false", "next: Did you mean: mkctl unmanage ip\n")]
    [InlineData("set ip resource-stickiness=200", "next: Did you mean: mkctl set ip spec.stickiness=200\n")]
    [InlineData("set ip migration-threshold=3", "next: Did you mean: mkctl set ip spec.migrationThreshold=3\n")]
    [InlineData("set ip cidr_netmsk=16", "Did you mean 'cidr_netmask'?")]
    [InlineData("set ip cidr_netmsk=", "Did you mean 'cidr_netmask'?")]
    [InlineData("create resource other IPaddr2 ip=10.0.0.6 cidr_netmsk=16", "Did you mean 'cidr_netmask'?")]
    [InlineData("create resource other apache2", "Write one of lsb:apache2, systemd:apache2.")]
    [InlineData("stop ip", "Did you mean 'mkctl disable'?")]
    [InlineData("resource stop ip", "Did you mean 'mkctl disable'?")]
    [InlineData("resource move ip b", "Did you mean 'mkctl move'?")]
    [InlineData("node standby a", "Did you mean 'mkctl standby'?")]
    [InlineData("node help", "add --help to a command")]
    [InlineData("node stop a", "Did you mean 'mkctl node down'?")]
    [InlineData("delete ip", "such as resource/ip")]
    [InlineData("delete resource/ip web", "expected KIND/NAME")]
    [InlineData("move ip a --to b", "--to: 'b': expected nothing, as a is named already")]
    public async Task Words_MeantOtherwise_ChangeNothingAndAreAnsweredWithWhatWasMeant(string command, string said)
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync(command.Split(' '));

        Assert.Contains(said, run.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Usage, run.ExitCode);
        Assert.Empty(cluster.Applied);
    }

    [Theory]
    [InlineData("disable Resource/ip", "Resource/ip ")]
    [InlineData("delete resource/ip", "Resource/ip deleted")]
    public async Task Object_WrittenAsKindAndName_IsFound(string command, string said)
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync(command.Split(' '));

        Assert.StartsWith(said, run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("set ip trace_ra=1", "trace_ra")]
    [InlineData("set ip lun.2.device=/dev/sdb", "lun.2.device")]
    [InlineData("set ip failure_timeout=3", "failure_timeout")]
    [InlineData("set ip cidr_netmsk=16 --force", "cidr_netmsk")]
    [InlineData("set ip spec.parameters.target-role=x", "target-role")]
    public async Task Parameter_ListedOrLikeNoOtherOrInsistedOn_IsSet(string command, string parameter)
    {
        await using var cluster = await StartAsync();

        await cluster.RunAsync(command.Split(' '));

        Assert.Contains(parameter, cluster["Resource/ip"].Resource.Parameters.Keys);
    }

    [Theory]
    [InlineData("IPaddr2", "ocf:heartbeat:IPaddr2")]
    [InlineData("ipaddr2", "ocf:heartbeat:IPaddr2")]
    [InlineData("Dummy", "ocf:heartbeat:Dummy")]
    [InlineData("pacemaker:Dummy", "ocf:pacemaker:Dummy")]
    public async Task Agent_NamedByItsLastPart_IsDeclaredWithItsFullName(string name, string full)
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync("create", "resource", "other", name);

        Assert.Equal(($"{name} is {full}.\n", full), (run.Error, cluster["Resource/other"].Resource.Agent));
    }

    [Fact]
    public async Task Agent_Misspelt_IsAnsweredWithTheNearest()
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync("create", "resource", "other", "IPadr2");

        Assert.StartsWith(
            "error: There is no agent named 'IPadr2'. Did you mean 'IPaddr2'?", run.Error, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Refused, run.ExitCode);
    }

    private static async Task<DeclaredCluster> StartAsync()
    {
        var cluster = await DeclaredCluster.StartAsync(
            "kind: Resource\nmetadata: { name: ip }\nspec: { agent: 'ocf:heartbeat:IPaddr2', parameters: { ip: 10.0.0.5, cidr_netmask: '24' } }");
        string[] parameters = ["ip", "cidr_netmask", "lun.*.device", "failure_timeout"];
        cluster.Server
            .Answer<GetStatusRequest>(_ => new GetStatusResponse
            {
                Nodes = { new NodeStatus
                {
                    Name = "a",
                    State = NodeState.Online,
                    Drivers = { new DriverStatus { Name = "ocf", State = DriverState.Active } },
                } },
            })
            .Answer<GetDriverRequest>(_ => new GetDriverResponse
            {
                Agents =
                {
                    "ocf:pacemaker:Dummy", "ocf:heartbeat:Dummy", "ocf:heartbeat:IPaddr2", "lsb:apache2",
                    "systemd:apache2",
                },
            })
            .Answer<GetAgentRequest>(_ => new GetAgentResponse
            {
                Agent =
                    new AgentInfo { Parameters = { parameters.Select(name => new AgentParameter { Name = name }) } },
            });
        return cluster;
    }
}
