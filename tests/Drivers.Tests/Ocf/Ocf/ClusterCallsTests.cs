using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests.Ocf;

/// <summary>
/// Every command by which Debian's agents ask and tell a cluster gets an answer, or a sentence that it has none.
/// </summary>
public sealed class ClusterCallsTests : IDisposable
{
    /// <summary>What only Pacemaker's own daemons could answer, and the agents that ask it.</summary>
    private static readonly string[] Unanswered =
    [
        // azure-events waits for a node to be empty before it lets a planned maintenance begin.
        "crm_attribute -t nodes -N n1 -n standby -v on --lifetime=forever",
        "crm_attribute -t nodes -N n1 -n standby -v off --lifetime=forever",
        "crm_resource --list-operations -N n1",
        "crm_simulate -Ls",
        // ClusterMon keeps a page.
        "crm_mon -p x1 -d -i x1 -h x1",
        @"crm_mon -p \""x1\"" -d -i x1 --output-as=html --output-to=\""x1\""",
        // drbd-attr clears away what an earlier run left, and hastens the failure that its next monitor finds.
        "cibadmin -Q --xpath \"x1\"",
        "crm_resource --fail --resource r1",
        // controld serves DLM, which has Pacemaker fence nodes.
        "stonith_admin --reboot=\"n1\" --tag controld",
        "stonith_admin -H '*' --output-as xml",
    ];

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task EveryCall_OfDebiansAgents_IsAnswered()
    {
        var calls = Directory.GetFiles("/usr/lib/ocf", "*", SearchOption.AllDirectories)
            .Where(path => !path.EndsWith(".pyc", StringComparison.Ordinal))
            .SelectMany(AgentCalls.In).Distinct().Order(StringComparer.Ordinal).ToList();
        Assert.True(calls.Count > 70, $"only {calls.Count} calls: are Debian's agents installed?");
        await File.WriteAllLinesAsync(_folder.File("calls"), calls, TestContext.Current.CancellationToken);

        await RunAsync($$"""
            while IFS= read -r call; do
                said=$(eval "$call" 2>&1 </dev/null)
                code=$?
                printf '%s\t%s\n' "$code" "$(echo $said)"
            done <{{_folder.File("calls")}} >{{_folder.File("answers")}}
            """);

        var answers = await File.ReadAllLinesAsync(_folder.File("answers"), TestContext.Current.CancellationToken);
        var unanswered = new List<string>();
        foreach (var (call, answer) in calls.Zip(answers, (call, answer) => (call, answer.Split('\t', 2))))
        {
            if (answer[1].Contains("is not answered: this cluster runs Microkernel", StringComparison.Ordinal))
            {
                unanswered.Add(call);
            }
            // That an attribute was not set is an answer too, and so is that the placeholder names no node.
            else if (!answer[1].Contains("node 'x1': expected a node of this cluster", StringComparison.Ordinal))
            {
                Assert.True(
                    answer[0] == "0" || answer[1].Contains("no such attribute", StringComparison.Ordinal) ||
                    answer[1].Contains("does not exist", StringComparison.Ordinal)
                    || call.Contains(" -z -g ", StringComparison.Ordinal) ||
                    answer[1].Contains("no node has", StringComparison.Ordinal),
                    $"{call}: exit code {answer[0]}: {answer[1]}");
            }
        }
        Assert.Empty(unanswered.Except(Unanswered));
        // Some of the agents come with packages that a machine may lack, as controld with Pacemaker's daemons.
        Assert.Empty(Unanswered.Intersect(calls).Except(unanswered));
    }

    [Fact]
    public async Task ShellFunctions_OfDebiansAgents_KnowTheCluster()
    {
        var output = await RunAsync("""
            OCF_ROOT=/usr/lib/ocf
            . /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs
            ocf_local_nodename
            ocf_attribute_target
            ocf_promotion_score -v 7
            "$HA_SBIN_DIR/crm_master" -G -q
            crm_mon_no_validation -1 --as-xml | grep -c 'role="Master" active="true" orphaned="false"'
            crm_mon_no_validation -1X | grep -c 'type="member"'
            crm_node -l -p
            """);

        Assert.Equal("n1\nn1\n7\n1\n2\nn1 n2", output.Trim());
    }

    [Fact]
    public async Task Tool_NamedByItsAbsolutePath_IsTheStandInToo()
    {
        var output = await RunAsync("""
            UPDATER=/usr/sbin/attrd_updater
            "$UPDATER" -n '#health-disk' -U red -d 5s
            /usr/sbin/crm_node -n; basename "$0"
            """);

        Assert.Equal("n1\nasks", output);
    }

    [Fact]
    public async Task Ban_ByAnAgent_MakesTheNextMonitorFailHereUntilItStopped()
    {
        _folder.Script(
            "resource.d/test/asks",
            "#!/bin/sh\n[ $1 != notify ] || crm_resource -B -r $OCF_RESOURCE_INSTANCE -N n1 -Q\n");
        await using var driver = await OcfDriver.StartAsync(_folder.Path, stateDirectory: _folder.File("state"));
        Task<ExecuteResponse> Act(ResourceAction action) => driver.ActAsync("ocf:test:asks", action);

        Assert.Equal(Outcome.Ok, (await Act(ResourceAction.Monitor)).Outcome);
        Assert.Equal(Outcome.Ok, (await Act(ResourceAction.Notify)).Outcome);
        var banned = await Act(ResourceAction.Monitor);
        Assert.Equal((Outcome.FailedHere, ResourceState.Failed), (banned.Outcome, banned.State));
        Assert.Equal(Outcome.Ok, (await Act(ResourceAction.Stop)).Outcome);
        Assert.Equal(Outcome.Ok, (await Act(ResourceAction.Monitor)).Outcome);
    }

    [Fact]
    public async Task Needs_SetByAnAgent_ComeWithItsAnswer()
    {
        _folder.Script("resource.d/test/asks", """
            #!/bin/sh
            crm_resource -r $OCF_RESOURCE_INSTANCE -z -p cpu -v 4
            crm_resource -r $OCF_RESOURCE_INSTANCE -z -p hv_memory -v 2048
            crm_resource --resource=$OCF_RESOURCE_INSTANCE --utilization --delete-parameter=cpu
            """);
        await using var driver = await OcfDriver.StartAsync(_folder.Path, stateDirectory: _folder.File("state"));

        var ended = await driver.ActAsync("ocf:test:asks", ResourceAction.Monitor);

        Assert.Equal(2048, Assert.Single(ended.Utilization, need => need.Key == "hv_memory").Value);
        Assert.Single(ended.Utilization);
    }

    private async Task<string> RunAsync(string script)
    {
        _folder.Script("resource.d/test/asks", "#!/bin/sh\n" + script);
        await using var driver = await OcfDriver.StartAsync(_folder.Path, stateDirectory: _folder.File("state"));
        var request = OcfDriver.Request("ocf:test:asks", ResourceAction.Start);
        request.Timeout = TimeSpan.FromMinutes(5).ToDuration();
        request.Nodes.Add(new NodeFacts { Name = "n1", Id = 1, Online = true });
        request.Nodes.Add(new NodeFacts { Name = "n2", Id = 2, Online = true, State = ResourceState.Promoted });
        var ended = await driver.Resources.ExecuteAsync(
            request, cancellationToken: TestContext.Current.CancellationToken);
        return ended.Output;
    }
}
