using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Tests;

/// <summary>Scripts that answer as the agents of clouds do. Their failures are those of Debian's library.</summary>
public sealed class CloudAgentTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("network-fencing")]
    [InlineData("network_fencing")]
    public async Task Azure_WithItsNetworkCut_IsOffOnlyWhenTheMachineHasStopped(string parameter)
    {
        var off = await OffAsync(
            "fence_azure_arm",
            "*=off*fencing=*) ;; *=status*fencing=*) exit 2;; *=status*) [ $calls -lt 4 ] || exit 2;; *) exit 1;;",
            (parameter, "on"));

        Assert.Equal((FenceVerdict.VerifiedOff, 4), (off.Verdict, Calls().Length));
    }

    [Fact]
    public async Task AwsVpcNet_SaysOff_IsNoProof()
    {
        var off = await OffAsync("fence_aws_vpc_net", "*=status*) exit 2;;");

        Assert.Equal((true, FenceVerdict.NotVerified), (off.Succeeded, off.Verdict));
        Assert.Contains("can still write", off.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("fence_aws", 2, FenceVerdict.VerifiedOff, 4)]
    [InlineData("fence_gce", 2, FenceVerdict.VerifiedOff, 4)]
    [InlineData("fence_aws", 0, FenceVerdict.NotVerified, 4)]
    [InlineData("fence_apc", 2, FenceVerdict.NotVerified, 2)]
    public async Task Instance_BetweenOnAndOff_IsAskedUntilItIsEither(
        string agent, int lastStatus, FenceVerdict verdict, int calls)
    {
        var off = await OffAsync(agent, $"*) [ $calls -lt 4 ] && {Fail("EC_STATUS")}; exit {lastStatus};;");

        Assert.Equal((verdict, calls), (off.Verdict, Calls().Length));
    }

    [Theory]
    [InlineData("plug", true)]
    [InlineData("pve_node", false)]
    [InlineData("nodename", false)]
    public async Task Proxmox_SearchesForTheGuest_UnlessItsHypervisorIsNamed(string parameter, bool searches)
    {
        await OffAsync("fence_pve", "*=status*) exit 2;;", (parameter, "101"));

        Assert.Equal(searches, Calls()[0].Contains("pve_node_auto=1", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Variable_ThatIsNamed_ReachesTheAgentAndIsMasked()
    {
        Environment.SetEnvironmentVariable("CLOUD_TEST_NAMED", "named-value");
        Environment.SetEnvironmentVariable("CLOUD_TEST_OTHER", "other-value");

        var off = await OffAsync("fence_any", "*) echo $CLOUD_TEST_NAMED $CLOUD_TEST_OTHER | tee seen; exit 1;;");

        Assert.Equal(["named-value"], File.ReadLines(_folder.File("seen")));
        Assert.DoesNotContain("named-value", off.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("EC_PASSWORD_MISSING", FenceVerdict.Refused)]
    [InlineData("EC_INVALID_PRIVILEGES", FenceVerdict.Refused)]
    [InlineData("EC_TIMED_OUT", FenceVerdict.NotVerified)]
    public async Task Failure_OfDebiansLibrary_IsARefusalIfRetryingWillNotHelp(string error, FenceVerdict verdict) =>
        Assert.Equal(verdict, (await OffAsync("fence_aws", $"*) {Fail(error)};;")).Verdict);

    [Theory]
    [InlineData(1, "", FenceVerdict.VerifiedOff)]
    [InlineData(2, "", FenceVerdict.Refused)]
    [InlineData(2, "/redfish/v1/Systems/1", FenceVerdict.VerifiedOff)]
    public async Task Redfish_WithSeveralSystems_IsUsedOnlyIfOneIsNamed(int systems, string named, FenceVerdict verdict)
    {
        using var controller = new RedfishController(systems);

        var off = await OffAsync(
            "fence_redfish", "*=status*) exit 2;;", ("ip", controller.Address), ("ssl_insecure", "1"),
            ("systems_uri", named));

        Assert.Equal(verdict, off.Verdict);
        Assert.Equal(verdict != FenceVerdict.Refused, File.Exists(_folder.File("calls")));
    }

    [Theory]
    [InlineData(0, FenceVerdict.Refused)]
    [InlineData(1, FenceVerdict.NotVerified)]
    public async Task Redfish_Status_ListsTheSystemsOnlyIfTheAgentCouldLogIn(int exitCode, FenceVerdict verdict)
    {
        using var controller = new RedfishController(systems: 2);

        var status = await RunAsync(
            FenceAction.Status, "fence_redfish", $"*) exit {exitCode};;", ("ip", controller.Address),
            ("ssl_insecure", "1"));

        Assert.Equal(verdict, status.Verdict);
        Assert.Equal(exitCode == 0, controller.WasAsked);
    }

    private static string Fail(string error) =>
        $"PYTHONPATH=/usr/share/fence exec /usr/bin/python3 -Bc 'import fencing; fencing.fail(fencing.{error})'";

    private string[] Calls() => File.ReadAllLines(_folder.File("calls"));

    private Task<FenceResponse> OffAsync(string agent, string cases, params (string, string)[] parameters) =>
        RunAsync(FenceAction.Off, agent, cases, parameters);

    private async Task<FenceResponse> RunAsync(
        FenceAction action, string agent, string cases, params (string, string)[] parameters)
    {
        _folder.Script(agent, $"""
            #!/bin/sh
            cd {_folder.Path}
            input=$(xargs)
            if [ "$input" = action=metadata ]; then
                echo '<resource-agent name="{agent}"><parameters>'
                [ {agent} != fence_pve ] || echo '<parameter name="pve_node_auto"><content type="boolean"/></parameter>'
                exec echo '</parameters></resource-agent>'
            fi
            echo "$input" >>calls
            calls=$(wc -l <calls)
            case $input in {cases} esac
            """);
        await using var driver = await TestDriver.StartAsync(builder => builder.AddFencing(setup =>
            new FenceAgentClass([_folder.Path], [], setup.Session, setup.Time)
            {
                Environment = new("CLOUD_TEST_NAMED"),
            }));
        await driver.GreetAsync();
        await driver.ActivateAsync(1);
        return await driver.FenceAsync($"fence:{agent}", action, parameters);
    }
}
