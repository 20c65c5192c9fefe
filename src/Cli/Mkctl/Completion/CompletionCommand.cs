using System.CommandLine;
using System.Reflection;
using Microkernel.Cli.CommandLine;

namespace Microkernel.Cli.Completion;

/// <summary><c>mkctl completion</c>: prints what a shell needs to complete command lines of <c>mkctl</c>.</summary>
internal sealed class CompletionCommand : ClusterCommand
{
    private readonly Argument<string> _shell = new("SHELL") { Description = "bash, zsh or fish." };

    /// <summary>Creates the command.</summary>
    public CompletionCommand(CommandEnvironment environment)
        : base("completion", "Print a shell completion script for commands, options and names.", environment)
    {
        Add(_shell);
        _shell.AcceptOnlyFromAmong("bash", "zsh", "fish");
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl completion bash > /etc/bash_completion.d/mkctl", "For all users of bash, from their next login."),
        ("mkctl completion zsh > /usr/local/share/zsh/site-functions/_mkctl", "The same for zsh."),
        ("mkctl completion fish > /etc/fish/completions/mkctl.fish", "The same for fish."),
    ];

    /// <inheritdoc/>
    protected override Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var resource = $"Microkernel.Cli.Completion.mkctl.{session.Value(_shell)}";
        using var script = new StreamReader(Assembly.GetExecutingAssembly().GetManifestResourceStream(resource)!);
        session.Out.Write(script.ReadToEnd());
        return Task.FromResult(ExitCodes.Ok);
    }
}
