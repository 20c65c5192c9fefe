using System.CommandLine;
using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>The options that say how often a resource is checked, and how long its operations may take.</summary>
internal sealed class OperationOptions
{
    private readonly Option<TimeSpan?> _monitor = OptionValues.Duration(
        "--monitor", "Interval between monitors of the resource, such as 10s.");

    private readonly Option<KeyValuePair<string, string>[]> _limits = OptionValues.Pairs(
        "--limit", "OPERATION=TIME", "Timeout of an operation, such as start=2m. Repeat it for other operations.");

    private readonly Option<string?> _check = new("--check")
    {
        Description = "Count it as down while this fails: a URL, a TCP port, or a shell command. '' removes the check.",
        HelpName = "CHECK",
    };

    /// <summary>Adds them to a command.</summary>
    public void AddTo(Command command)
    {
        command.Add(_check);
        command.Add(_monitor);
        command.Add(_limits);
    }

    /// <summary>Returns whether the user gave one.</summary>
    public bool IsGiven(CommandSession session) =>
        session.Value(_check) is not null || session.Value(_monitor) is not null
        || session.Value(_limits) is { Length: > 0 };

    /// <summary>Changes the operations of a resource as the user wants; the others stay.</summary>
    /// <exception cref="CommandFailure">It is no resource, or an operation or time is not understood.</exception>
    public void ApplyTo(CommandSession session, V1.Object item)
    {
        if (!IsGiven(session))
        {
            return;
        }

        var resource = item.Resource
            ?? throw CommandFailure.Usage(
                "--check, --monitor and --limit", item.Title(), "a resource: a group has no operations");
        if (session.Value(_check) is { } check)
        {
            resource.Check = check.Length == 0 ? null : WithTarget(resource.Check ?? new(), check);
        }

        if (session.Value(_monitor) is { } interval)
        {
            Find(resource, Operation.Monitor).Interval = Duration.FromTimeSpan(interval);
        }

        foreach (var (name, text) in session.Value(_limits) ?? [])
        {
            var type = OperationSpec.Descriptor.FindFieldByName("operation").EnumType;
            if (!EnumNames.TryParse(type, name, out var number))
            {
                throw CommandFailure.Usage("--limit", name,
                    $"one of {string.Join(", ", EnumNames.Of(type)).ToLowerInvariant()}");
            }

            Find(resource, (Operation)number).Timeout = DurationText.TryParse(text, out var limit)
                && limit > TimeSpan.Zero
                ? Duration.FromTimeSpan(limit)
                : throw CommandFailure.Usage("--limit", $"{name}={text}", "a duration above 0, such as 30s or 2m");
        }
    }

    /// <summary>Returns a check with the URL, port or command that a user has typed.</summary>
    public static CheckSpec WithTarget(CheckSpec check, string target) =>
        uint.TryParse(target, NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            ? new(check) { Port = port }
        : target.Split(' ')[0].Contains("://", StringComparison.Ordinal) ? new(check) { Url = target }
        : new(check) { Command = target, Host = "" };

    private static OperationSpec Find(ResourceSpec resource, Operation operation)
    {
        // Monitors of one role, or of a greater depth, are others.
        var found = resource.Operations.FirstOrDefault(o =>
            o.Operation == operation && o is { Role: Role.Unspecified, Depth: 0 });
        if (found is null)
        {
            found = new OperationSpec { Operation = operation };
            resource.Operations.Add(found);
        }

        return found;
    }
}
