using System.CommandLine;
using System.Text.Json.Nodes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Help;
using Microkernel.Cli.Terminals;
using Microkernel.Cli.Tests.Cluster;

namespace Microkernel.Cli.Tests.Commands;

public class HelpTests
{
    private readonly RootCommand _root =
        CommandTree.Create(new CommandEnvironment(Terminal.OfProcess(), new GlobalOptions()));

    private IEnumerable<string> Names => _root.Subcommands.Where(one => !one.Hidden).Select(one => one.Name);

    [Theory]
    [InlineData("--help")]
    [InlineData("help")]
    public async Task Help_OfMkctl_HasTwentyCommandsOnOneScreenAndLeadsToTheRest(string word)
    {
        var run = await CommandRun.StartAsync(word);

        Assert.Equal((ExitCodes.Ok, ""), (run.ExitCode, run.Error));
        var lines = run.Output.TrimEnd().Split('\n');
        // The command and the next prompt take a line each.
        Assert.InRange(lines.Length, 1, 22);
        Assert.All(lines, line => Assert.True(line.Length <= 80, line));
        var listed = run.Output.Split("\n\n")[1].Split('\n').SelectMany(line => line[11..32].Trim().Split(", "));
        Assert.Equal(20, listed.Intersect(Names).Count());
        Assert.Empty(listed.Except(Names));
        Assert.EndsWith("mkctl help --all", lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task HelpAll_ListsTheGlobalOptionsAndEachCommandOnceUnderAHeading()
    {
        var parts = (await CommandRun.StartAsync("help", "--all")).Output.Split("\nCommands to ", 2);

        Assert.Contains("\n  --server <ADDRESS>", parts[0], StringComparison.Ordinal);
        Assert.Equal(
            Names.Order(),
            parts[1].Split('\n').Where(line => line is [' ', ' ', not ' ', ..]).Select(line => line.Split(' ')[2])
                .Order());
    }

    [Theory]
    [InlineData("status")]
    [InlineData("fence")]
    [InlineData("node")]
    [InlineData("node", "patch")]
    public async Task Help_BeforeACommand_IsTheHelpOfThatCommand(params string[] words) => Assert.Equal(
        await CommandRun.StartAsync([.. words, "--help"]), await CommandRun.StartAsync(["help", .. words]));

    [Theory]
    [InlineData("Did you mean 'replay'?", "help", "repaly")]
    [InlineData("Did you mean 'mkctl disable'?", "help", "stop")]
    [InlineData("Did you mean 'simulate'?", "simulat")]
    public async Task Command_Misspelt_IsSuggestedAlsoIfItIsNoEverydayOne(string hint, params string[] words)
    {
        var run = await CommandRun.StartAsync(words);

        Assert.Equal((ExitCodes.Usage, ""), (run.ExitCode, run.Output));
        Assert.Contains(hint, run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Completion_OffersEveryCommand()
    {
        var offered = (await CommandRun.StartAsync("complete", "--", "")).Output.Split('\n');

        Assert.Empty(Names.Except(offered.Select(line => line.Split('\t')[0])));
    }

    [Theory]
    [InlineData("history", "events")]
    [InlineData("events", "history")]
    [InlineData("node down", "standby")]
    [InlineData("unmanage", "maintenance on")]
    [InlineData("maintenance", "unmanage")]
    [InlineData("log", "logs")]
    [InlineData("backup", "backups schedule")]
    [InlineData("backups", "backup")]
    public async Task Help_OfACommandThatResemblesAnother_SaysWhatThatOneIsFor(string command, string other) =>
        Assert.Matches($"\n  {other}  +\\w", (await CommandRun.StartAsync([.. command.Split(' '), "--help"])).Output);

    [Fact]
    public void NotesAndSimilarCommands_AreOfCommandsThatExist() => Assert.Empty(
        SimilarCommands.All.SelectMany(one => one.Everyday.Concat(one.Others)).Select(use => use.Command)
            .Concat(HelpNotes.ByCommand.Keys).Except(CommandReference.Below(_root).Select(CommandReference.PathOf)));

    [Fact]
    public async Task Help_OfAGroupWithNotes_ShowsThemWithin80Columns()
    {
        var help = (await CommandRun.StartAsync("context", "--help")).Output;

        Assert.Contains("\nNotes:\n  mkctl calls the first", help, StringComparison.Ordinal);
        Assert.Contains("\n      contexts:\n        office:\n", help, StringComparison.Ordinal);
        Assert.All(help.Split('\n'), line => Assert.True(line.TrimEnd().Length <= 80, line));
    }

    [Fact]
    public async Task Help_AsJson_HasTheCommandsWithTheirOptions()
    {
        var run = await CommandRun.StartAsync("help", "fence", "-o", "json");

        var commands = JsonNode.Parse(run.Output)!["commands"]!;
        Assert.Equal(["fence", "fence confirm", "fence history"], commands.AsArray().Select(one => $"{one!["path"]}"));
        Assert.Equal(
            ["-y --yes ", "--reason TEXT"],
            commands[0]!["options"]!.AsArray().Take(2)
                .Select(option => $"{string.Join(' ', option!["names"]!.AsArray())} {option["value"]}"));
    }
}
