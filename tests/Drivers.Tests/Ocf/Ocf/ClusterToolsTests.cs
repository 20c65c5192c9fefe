using System.Xml.Linq;
using System.Xml.XPath;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests.Ocf;

/// <summary>Agents ask and tell the cluster through what they take for Pacemaker's tools.</summary>
public sealed class ClusterToolsTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task PromotionScore_SetByAnAgent_ComesWithItsAnswer()
    {
        var ended = await ActAsync("crm_master -l reboot -v 100; crm_attribute -p -G -q");

        Assert.Equal("100", ended.Output);
        Assert.Equal([new AttributeChange { Name = "promotion:r1", Value = "100" }], Bare(ended));
    }

    [Theory]
    [InlineData("crm_master -N n2 -v 1000; crm_master -v 1001", "1000", "=1001 n2=1000")]
    [InlineData("crm_master -N n2 -v -INFINITY; crm_master -v 1001", "-INFINITY", "n2=-INFINITY =1001")]
    [InlineData("crm_master -N n2 -v 1000; crm_master -N n2 -v -1; crm_master -v 1001", "-1", "n2=-1 =1001")]
    public async Task PromotionScore_ThatAMonitorGivesAReplica_CountsAfterItsOwnUnlessItForbids(
        string script, string readBack, string order)
    {
        await using var driver = await StartAsync($"{script}; crm_master -N n2 -Gq");
        var monitor = Request();
        (monitor.Action, monitor.Meta["promotable"]) = (ResourceAction.Monitor, "true");

        var ended = await driver.Resources.ExecuteAsync(
            monitor, cancellationToken: TestContext.Current.CancellationToken);

        Assert.Equal(readBack, ended.Output);
        Assert.Equal(order.Split(' '), ended.Attributes.OrderBy(a => a.Number).Select(a => $"{a.Node}={a.Value}"));
        Assert.Empty(Directory.GetFileSystemEntries(_folder.File("state/held")));
    }

    [Fact]
    public async Task PromotionScore_Deleted_IsTold()
    {
        var ended = await ActAsync("""
            "$HA_SBIN_DIR/crm_attribute" --promotion -v 5
            "$HA_SBIN_DIR/crm_attribute" --promotion -D
            crm_master -G -q || echo "none: $?"
            """);

        Assert.EndsWith("none: 105", ended.Output);
        Assert.Equal([new AttributeChange { Name = "promotion:r1" }], Bare(ended));
    }

    [Theory]
    [InlineData("attrd_updater -n gtid -QA", "name=\"gtid\" host=\"n2\" value=\"0-1 7\"")]
    [InlineData("crm_attribute -Gq -Nn2 -lreboot -ngtid", "0-1 7")]
    [InlineData("crm_attribute --quer --qui --node n2 --name=gtid", "0-1 7")]
    [InlineData("crm_attribute -n a -v --b=c; crm_attribute -Gqn a", "--b=c")]
    [InlineData("crm_attribute -p db -v -INFINITY; crm_attribute --promotion=db -Gq", "-INFINITY")]
    [InlineData("crm_master -v 5; crm_master -GQ", "5")]
    [InlineData("crm_resource -QWr r1", "resource r1 is running on: n2 Master")]
    [InlineData("crm_attribute '' '' -v 150 --promotion; crm_attribute '' '' -Gq --promotion", "150")]
    [InlineData("crm_attribute --type crm_config --name cluster-infrastructure -q", "corosync")]
    [InlineData("OCF_RESKEY_CRM_meta_notify=true crm_resource --resource r1 --meta --get-parameter notify", "true")]
    [InlineData("crm_node -N2", "n2")]
    [InlineData("cibadmin -Ql", "<cib/>")]
    [InlineData("crm_mon -1r --output-as xml | tail -n 1", "</pacemaker-result>")]
    [InlineData(
        "crm_node -nR; echo $?",
        "crm_node: a command with invalid option -- 'R' is not answered: this cluster runs Microkernel, not Pacemaker; see 'mkctl status'\n3")]
    public async Task Options_AreReadAsByGetopt(string command, string expected) =>
        Assert.Equal(expected, (await ActAsync(command)).Output);

    [Fact]
    public async Task CrmMon_SearchedAsPgsqlDoes_ShowsThePrimaryAndWhoIsOnline()
    {
        var ended = await ActAsync("""
            found() { crm_mon -1 --output-as=xml | grep -c -i -E "$1"; }
            found '<resource id="r1" .* role="(Promoted|Master)"'
            found '<node name="n2" .* online="true"'
            found '<node name="n3" .* online="true"'
            """);

        Assert.Equal("1\n1\n0", ended.Output);
    }

    [Theory]
    [InlineData("true", "resources/clone[@id='r1-clone' and @multi_state='true']/resource")]
    [InlineData("false", "resources/clone[@id='r1-clone' and @multi_state='false']/resource")]
    [InlineData("", "resources/resource")]
    public async Task CrmMon_PutsInstancesIntoTheirClone(string promotable, string path)
    {
        var ended = await ActAsync($"OCF_RESKEY_CRM_meta_promotable={promotable} crm_mon -X");

        Assert.Single(XElement.Parse(ended.Output).XPathSelectElements(path));
    }

    [Fact]
    public async Task Attribute_OfAnUnknownNode_IsRefused()
    {
        var ended = await ActAsync("crm_attribute -N n -l reboot -n a -v 1; echo $?");

        Assert.Equal("crm_attribute: node 'n': expected a node of this cluster\n105", ended.Output);
        Assert.Empty(ended.Attributes);
    }

    [Theory]
    [InlineData("true", "start", true)]
    [InlineData("true", "promote", false)]
    [InlineData("false", "start", false)]
    public async Task Declaration_OfAPromotableCloneThatCannotPromote_GivesAWarning(
        string promotable, string action, bool warns)
    {
        await using var driver = await StartAsync(
            $"""echo '<resource-agent name="asks"><actions><action name="{action}"/></actions></resource-agent>'""");

        var answer = await driver.Resources.ValidateAsync(
            new ValidateRequest { Agent = "ocf:test:asks", Meta = { ["promotable"] = promotable } },
            cancellationToken: TestContext.Current.CancellationToken);

        Assert.Equal(
            warns ? [(true, "the clone is promotable, but ocf:test:asks describes no action 'promote'")] : [],
            answer.Problems.Select(problem => (problem.Warning, problem.Message)));
    }

    [Fact]
    public async Task FolderOfTheTools_AlsoHasTheHostsPrograms() =>
        Assert.Equal("/usr/sbin/nologin", (await ActAsync("readlink $HA_SBIN_DIR/nologin")).Output);

    [Fact]
    public async Task ValidateAll_OfAClone_GetsItsMetaAttributes()
    {
        await using var driver = await StartAsync(
            "echo ocf-exit-reason:$OCF_RESKEY_CRM_meta_promotable $OCF_RESKEY_CRM_meta_master_max; exit 6");

        var answer = await driver.Resources.ValidateAsync(
            new ValidateRequest
            {
                Agent = "ocf:test:asks",
                RunAgent = true,
                Meta = { ["promotable"] = "true", ["promoted-max"] = "1" },
            },
            cancellationToken: TestContext.Current.CancellationToken);

        Assert.EndsWith(": true 1", answer.Problems[^1].Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Attribute_OfAnotherNode_IsHandedOnUnderItsName()
    {
        var ended = await ActAsync("crm_attribute -N n2 -l forever --name master-db -v INFINITY");

        Assert.Equal(
            [new AttributeChange { Name = "promotion:db", Value = "INFINITY", Node = "n2", Lasting = true }],
            Bare(ended));
    }

    [Fact]
    public async Task Attribute_WithDelay_IsToldToBeDampened()
    {
        var ended = await ActAsync("attrd_updater -n pingd -v 1000 -d 5s; attrd_updater -n pingd -Q");

        Assert.Equal("""name="pingd" host="n1" value="1000" """.Trim(), ended.Output);
        Assert.Equal(TimeSpan.FromSeconds(5), Assert.Single(ended.Attributes).Dampening.ToTimeSpan());
    }

    [Fact]
    public async Task Capacity_OfTheNode_IsToldUnderItsName()
    {
        var ended = await ActAsync("crm_attribute -t nodes --node n1 -z -n cpu -v 8");

        Assert.Equal(("capacity:cpu", "8"), (ended.Attributes[0].Name, ended.Attributes[0].Value));
    }

    [Fact]
    public async Task Cluster_AskedByAnAgent_IsAsTheCoreTold()
    {
        var ended = await ActAsync("""
            crm_node -n; crm_node -i; crm_node -l; crm_node -p
            crm_resource --resource "$OCF_RESOURCE_INSTANCE" --locate
            crm_attribute -N n2 -l reboot --name gtid --quiet
            crm_mon -1 --output-as=xml | grep -c 'resource id="r1" resource_agent="ocf:test:asks" role="Master" active="true" orphaned="false"'
            """);

        Assert.Equal(
            """
            n1
            1
            1 n1 member
            2 n2 member
            3 n3 lost
            n1 n2 
            resource r1 is running on: n2 Master
            0-1 7
            1
            """, ended.Output);
    }

    [Fact]
    public async Task Attribute_ToldByADaemonThatAnAgentLeft_ComesOnTheStream()
    {
        await using var driver = await StartAsync("(sleep 0.3; attrd_updater -n late -v 1) >/dev/null 2>&1 &");
        using var stream = driver.Driver.WatchState(
            new WatchStateRequest(), cancellationToken: TestContext.Current.CancellationToken);

        await driver.Resources.ExecuteAsync(Request(), cancellationToken: TestContext.Current.CancellationToken);

        while (await stream.ResponseStream.MoveNext(TestContext.Current.CancellationToken))
        {
            if (stream.ResponseStream.Current.Attribute is { Name: "late" } told)
            {
                Assert.Equal("1", told.Value);
                return;
            }
        }

        Assert.Fail("the stream ended");
    }

    [Fact]
    public async Task Attribute_WithNeitherNodeNorLifetime_IsOneOfTheCluster()
    {
        var ended = await ActAsync("crm_attribute -n primary -v n1; crm_attribute -t crm_config -n primary -G");

        Assert.Equal("scope=crm_config  name=primary value=n1", ended.Output);
        var change = Assert.Single(ended.Attributes);
        Assert.Equal(("cluster:primary", "", "n1", true), (change.Name, change.Node, change.Value, change.Lasting));
    }

    [Theory]
    [InlineData("crm_attribute -n primary", "cluster:primary")]
    [InlineData("crm_attribute -N n1 -l forever -n status", "status")]
    [InlineData("crm_attribute -N n2 -l reboot -n status", "status")]
    public async Task Attribute_SetHereAndLaterElsewhere_IsTheNewest(string attribute, string name)
    {
        await using var driver = await StartAsync($"""
            [ "$1" != start ] || {attribute} -v old
            {attribute} -G -q 2>/dev/null || echo none
            """);
        var set = await driver.Resources.ExecuteAsync(
            Request(), cancellationToken: TestContext.Current.CancellationToken);
        Assert.Equal("old", set.Output);
        var number = set.Attributes.Max(change => change.Number);

        async Task<string> AskAsync(string value, ulong taken)
        {
            var request = Request();
            request.Action = ResourceAction.Monitor;
            foreach (var node in request.Nodes)
            {
                node.Attributes[name] = value;
            }

            request.Nodes[0].AttributesTaken = taken;
            return (await driver.Resources.ExecuteAsync(
                request, cancellationToken: TestContext.Current.CancellationToken)).Output;
        }

        Assert.Equal("old", await AskAsync("before", number - 1));
        Assert.Equal("new", await AskAsync("new", number));
        // Deleted by another node.
        Assert.Equal("none", await AskAsync("", number));
        Assert.Equal("new", await AskAsync("new", 0));
    }

    [Fact]
    public async Task Attribute_ThatTheClusterHas_IsNotToldAgainByTheNextInstance()
    {
        await using (var first = await StartAsync("[ $1 != start ] || crm_attribute -n primary -v n1"))
        {
            var set = await first.Resources.ExecuteAsync(
                Request(), cancellationToken: TestContext.Current.CancellationToken);
            var later = Request();
            later.Action = ResourceAction.Monitor;
            later.Nodes[0].AttributesTaken = set.Attributes.Max(change => change.Number);
            await first.Resources.ExecuteAsync(later, cancellationToken: TestContext.Current.CancellationToken);
            Assert.Empty(await ToldAsync(first));
        }

        await using var second = await StartAsync("exit 0");
        var ended = await second.Resources.ExecuteAsync(
            Request(), cancellationToken: TestContext.Current.CancellationToken);

        Assert.Empty(ended.Attributes);
        Assert.Empty(await ToldAsync(second));
    }

    [Fact]
    public async Task CrmAttribute_AndTheOriginal_AnswerAlike()
    {
        Assert.SkipUnless(File.Exists("/usr/sbin/crm_attribute"), "needs pacemaker-cli-utils");
        await File.WriteAllTextAsync(_folder.File("cib"), """
            <cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.7">
              <configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes><resources/><constraints/></configuration>
              <status><node_state id="1" uname="n1"/></status>
            </cib>
            """, TestContext.Current.CancellationToken);

        var ended = await ActAsync($$"""
            originals=/usr/sbin
            both() {
                theirs=$(CIB_file={{_folder.File("cib")}} $originals/crm_attribute "$@" 2>/dev/null; echo $?)
                ours=$(crm_attribute "$@" 2>/dev/null; echo $?)
                # What is said of a deletion has ids in it that only a CIB has.
                case "$*" in *-D*) theirs=${theirs##*[!0-9]} ours=${ours##*[!0-9]} ;; esac
                [ "$theirs" = "$ours" ] || echo "$*: '$ours', the original: '$theirs'"
            }
            for whose in "" "-N n1" "-N n1 -l reboot" "-t nodes -N n1 -z" "-N nosuch"; do
                for what in -G "-G -d 5" "-v 7" -G "-G -q" -D "-G -q"; do both $whose -n some $what; done
            done
            for joined in "-n some -v -7" "-Gq -n some" "-Gqn some" "--query --name=some" "-Dn some" "-Gq -n some -d 5"; do
                both -N n1 $joined
            done
            both --name=empty --query --quiet --default=
            echo compared
            """);

        Assert.Equal("compared", ended.Output);
    }

    private static async Task<IEnumerable<AttributeChange>> ToldAsync(TestDriver driver)
    {
        using var stream = driver.Driver.WatchState(
            new WatchStateRequest(), cancellationToken: TestContext.Current.CancellationToken);
        Assert.True(await stream.ResponseStream.MoveNext(TestContext.Current.CancellationToken));
        return stream.ResponseStream.Current.Snapshot.Attributes;
    }

    /// <summary>What was set, without the numbers that only their order matters of.</summary>
    private static IEnumerable<AttributeChange> Bare(ExecuteResponse ended) =>
        ended.Attributes.Select(change => new AttributeChange(change) { Number = 0 });

    private Task<TestDriver> StartAsync(string script)
    {
        _folder.Script("resource.d/test/asks", "#!/bin/sh\n" + script);
        return OcfDriver.StartAsync(_folder.Path, stateDirectory: _folder.File("state"));
    }

    private async Task<ExecuteResponse> ActAsync(string script)
    {
        await using var driver = await StartAsync(script);
        return await driver.Resources.ExecuteAsync(
            Request(), cancellationToken: TestContext.Current.CancellationToken);
    }

    private static ExecuteRequest Request()
    {
        var request = OcfDriver.Request("ocf:test:asks", ResourceAction.Start);
        // Some scripts start many programs.
        request.Timeout = TimeSpan.FromMinutes(5).ToDuration();
        request.Nodes.Add(new NodeFacts { Name = "n1", Id = 1, Online = true });
        request.Nodes.Add(new NodeFacts
        {
            Name = "n2",
            Id = 2,
            Online = true,
            State = ResourceState.Promoted,
            Attributes = { ["gtid"] = "0-1 7" },
        });
        request.Nodes.Add(new NodeFacts { Name = "n3", Id = 3 });
        return request;
    }
}
