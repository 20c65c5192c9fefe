using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Tests;

/// <summary>
/// Agents from the time of RHCS, which ran them only to fence: they have no metadata, and some read no action.
/// </summary>
public sealed class SiteScriptTests : IDisposable
{
    private static readonly (string, string)[] Relay =
        [("ipaddr", "relays"), ("login", "ha"), ("passwd", "x"), ("port", "02")];

    private readonly TestFolder _folder = new();

    private bool IsOff => File.Exists(_folder.File("off"));

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(FenceAction.Monitor)]
    [InlineData(FenceAction.List)]
    [InlineData(FenceAction.Status)]
    [InlineData(FenceAction.On)]
    public async Task ScriptThatReadsNoAction_IsAskedForAnythingButOff_IsNotRun(FenceAction action)
    {
        await using var driver = await StartDeafAsync();

        var answer = await driver.FenceAsync("fence:fence_site", action, ("machine", "n2"));

        Assert.False(answer.Succeeded || IsOff);
        Assert.True(answer.OnlyToFence);
        Assert.Contains("action=metadata", answer.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ScriptThatReadsNoAction_Off_SucceedsAndIsNoProof()
    {
        await using var driver = await StartDeafAsync();

        var off = await driver.FenceAsync("fence:fence_site", FenceAction.Off, ("machine", "n2"));

        Assert.Equal((true, true, FenceVerdict.NotVerified), (IsOff, off.Succeeded, off.Verdict));
    }

    [Theory]
    [InlineData("fence_na", true)]
    [InlineData("fence_relay", false)]
    public async Task ScriptThatAnswersStatus_ProvesOffAndGivesPowerBack(string program, bool isKnownBeforehand)
    {
        await using var driver = await StartRelayAsync(program);

        var check = await driver.FenceAsync($"fence:{program}", FenceAction.Monitor, Relay);
        var off = await driver.FenceAsync($"fence:{program}", FenceAction.Off, Relay);
        var on = await driver.FenceAsync($"fence:{program}", FenceAction.On, Relay);

        Assert.Equal(
            (isKnownBeforehand, FenceVerdict.VerifiedOff, true, false),
            (check.Succeeded, off.Verdict, on.Succeeded, IsOff));
    }

    [Fact]
    public async Task ScriptThatSaysOffBesideAWarning_ProvesOff()
    {
        _folder.Script(
            "fence_site",
            "#!/bin/sh\ngrep -q ^action=status || exit 0\necho deprecated >&2\necho Status: OFF\nexit 2\n");
        await using var driver = await FencingDriver.StartAsync(_folder.Path);

        Assert.Equal(FenceVerdict.VerifiedOff, (await driver.FenceAsync("fence:fence_site", FenceAction.Off)).Verdict);
    }

    private Task<TestDriver> StartDeafAsync()
    {
        _folder.Script("fence_site", $"#!/bin/sh\ngrep ^machine= && touch {_folder.File("off")}\n");
        return FencingDriver.StartAsync(_folder.Path);
    }

    /// <summary>
    /// Answers as Node Assassin's agent does: a line of progress, the status by exit code alone, and 9 for what it does
    /// not know.
    /// </summary>
    private Task<TestDriver> StartRelayAsync(string program)
    {
        _folder.Script(program, $$"""
            #!/bin/sh
            eval "$(grep -E '^(action|ipaddr|login|passwd|port)=')"
            [ "$ipaddr $login $passwd $port" = "relays ha x 02" ] || exit 9
            echo "Processing: [$port:check]"
            case $action in
            off) touch {{_folder.File("off")}};;
            on) rm {{_folder.File("off")}};;
            status) [ ! -e {{_folder.File("off")}} ] || exit 2;;
            monitor|list) echo "2,n2";;
            *) exit 9;;
            esac
            """);
        return FencingDriver.StartAsync(_folder.Path);
    }
}
