using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Tests;

/// <summary>A node that has just become the leader runs a fence agent for the first time, perhaps under load.</summary>
public sealed class SlowMetadataTests
{
    [Fact]
    public async Task Off_MetadataTakesHalfOfTheDevicesTimeout_FencesTheNode()
    {
        using var agent = new ScriptedAgent("""
            metadata)
                echo metadata >>$here/actions
                until [ -e $here/answer ]; do sleep 0.05; done
                echo '<resource-agent name="slow"><actions><action name="status"/></actions></resource-agent>';;
            status) echo Status: OFF; exit 2;;
            """);
        var time = new ManualTime();
        await using var driver = await TestDriver.StartAsync(
            builder => builder.AddFencing(setup => new FenceAgentClass([agent.Folder], [], setup.Session, time)));
        await driver.GreetAsync();
        await driver.ActivateAsync(1);

        var off = driver.FenceAsync(ScriptedAgent.Name, FenceAction.Off);
        await Eventually.TrueAsync(() => agent.Actions.Count == 1, "the agent is asked");
        time.Advance(TimeSpan.FromSeconds(20));
        await Eventually.TrueAsync(() => agent.Actions.Count == 2 || off.IsCompleted, "the agent is asked again");
        time.Advance(TimeSpan.FromSeconds(30));
        await File.WriteAllTextAsync(agent.File("answer"), "", TestContext.Current.CancellationToken);

        Assert.Equal(FenceVerdict.VerifiedOff, (await off).Verdict);
    }
}
