using System.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Workflows;

namespace Microkernel.Cli.CommandLine;

/// <summary>A command of <c>mkctl</c>, with examples for its help.</summary>
internal abstract class ClusterCommand : Command
{
    /// <summary>Name of the option that accepts a risk.</summary>
    public const string Force = "--force";

    private readonly CommandEnvironment _environment;

    /// <summary>Creates the command.</summary>
    protected ClusterCommand(string name, string description, CommandEnvironment environment)
        : base(name, description)
    {
        _environment = environment;
        SetAction(RunAsync);
    }

    /// <summary>Gets command lines to learn from, each with a remark.</summary>
    public abstract IReadOnlyList<(string Line, string Remark)> Examples { get; }

    /// <summary>Gets how long the command waits where the user does not say.</summary>
    protected virtual TimeSpan DefaultTimeout => TimeSpan.FromSeconds(30);

    /// <summary>Gets whether the command has <see cref="OutputFormat.Nagios"/>.</summary>
    protected virtual bool IsNagiosPlugin => false;

    /// <summary>Does it and returns the exit code.</summary>
    protected abstract Task<int> RunAsync(CommandSession session, CancellationToken cancellation);

    /// <summary>Lets the user accept a risk for which the cluster refuses a change; after the other options.</summary>
    protected void AddForce()
    {
        const string Risk = "a risk to the quorum or to a running service.";
        if (Options.FirstOrDefault(option => option.Name == Force) is { } own)
        {
            own.Description += $" Also accept {Risk}";
        }
        else
        {
            Add(new Option<bool>(Force) { Description = $"Accept {Risk}" });
        }
    }

    private async Task<int> RunAsync(ParseResult arguments, CancellationToken cancellation)
    {
        using var session = new CommandSession(_environment, arguments, DefaultTimeout);
        if (session.Format == OutputFormat.Nagios && !IsNagiosPlugin)
        {
            throw CommandFailure.Usage(
                "--output", "nagios", "table, wide, json, yaml or name; nagios is for 'mkctl status'");
        }

        try
        {
            return await RunAsync(session, cancellation);
        }
        catch (MistakeException e)
        {
            throw MistakeFailures.Of(e.Mistake, e.Mistake.Field);
        }
    }
}
