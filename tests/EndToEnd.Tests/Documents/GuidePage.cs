using System.Collections.Concurrent;
using Microkernel.EndToEnd.Systemd;

namespace Microkernel.EndToEnd.Tests.Documents;

/// <summary>A page of the operator's guide, whose shell blocks a test types into the terminals of hosts.</summary>
/// <param name="name">The file.</param>
/// <param name="hasSection">Picks the sections by their headings, where several tests share the page.</param>
internal sealed class GuidePage(string name, Func<string, bool>? hasSection = null)
{
    private const string Transcript = "/run/transcript";

    private readonly List<CommandBlock> _blocks =
    [
        .. CommandBlock.Read(LabPaths.Repository, $"docs/operator-guide/{name}")
            .Where(block => hasSection is null || hasSection(block.Section)),
    ];

    // Hosts follow a page side by side.
    private readonly ConcurrentBag<CommandBlock> _used = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Runs one command on a terminal, and returns its output, which also goes to the test's log.</summary>
    /// <param name="host">Where to type it.</param>
    /// <param name="command">The command.</param>
    /// <param name="answer">What to type if it asks a question.</param>
    public static async Task<string> TypeAsync(SystemdHost host, string command, string answer = "y")
    {
        const string Terminal = $"""
            echo "$2" | TERM=dumb NO_COLOR=1 script --quiet --return --flush --echo never \
                --command "stty cols 100 rows 50; $1" {Transcript}
            """;
        var result = await host.ExecuteAsync(
            ["sh", "-c", Terminal, "sh", command, answer], host.Patience, Cancellation);
        var output = result.Output.Replace("\r\n", "\n", StringComparison.Ordinal);
        // The progress bars of apt would bury everything else.
        var logged = command.StartsWith("apt ", StringComparison.Ordinal) ? "" : output;
        TestContext.Current.TestOutputHelper?.WriteLine($"{host.Name}# {command}\n{logged}");
        var reportsHealth = command is "mkctl status" or "mkctl doctor" && result.ExitCode is 10 or 11;
        Assert.True(
            result.ExitCode == 0 || reportsHealth,
            $"'{command}' exited with {result.ExitCode} on {host.Name}: {output}{result.Error}");
        return output;
    }

    /// <summary>Waits until the command on a host's terminal has printed a join command, and returns that.</summary>
    public static Task<string> JoinCommandAsync(SystemdHost host) => host.ShellAsync(
        $"until grep -s -m 1 -o 'mkctl join mk1[[:print:]]*' {Transcript}; do sleep 0.2; done; rm {Transcript}",
        Cancellation);

    /// <summary>Returns the commands of the first block that has a command with this beginning.</summary>
    public IReadOnlyList<string> Block(string beginning)
    {
        var block = _blocks.Find(one => one.Commands.Any(line => line.StartsWith(beginning, StringComparison.Ordinal)));
        Assert.True(block is not null, $"{name} has no block with '{beginning}'.");
        _used.Add(block);
        return block.Commands;
    }

    /// <summary>Types all commands of that block, and returns the output of the last.</summary>
    public async Task<string> RunAsync(SystemdHost host, string beginning, string answer = "y")
    {
        var output = "";
        foreach (var command in Block(beginning))
        {
            output = await TypeAsync(host, command, answer);
        }

        return output;
    }

    /// <summary>
    /// Fails if a block for <see cref="ManualTests"/> was left out. <see cref="DocumentedCommandsTests"/> runs those
    /// that name no class.
    /// </summary>
    public void AssertAllBlocksRan() => Assert.Empty(
        _blocks.Except(_used).Where(block => block.RunBy is nameof(ManualTests)).Select(block => block.Place));
}
