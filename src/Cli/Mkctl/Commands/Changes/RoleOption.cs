using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>The option that limits a location to the promoted role.</summary>
internal sealed class RoleOption
{
    private readonly Option<string?> _role = new("--role")
    {
        Description =
            "With 'promoted', apply this only to a clone's promoted role. Default: started, which applies to every "
            + "role.",
        HelpName = "ROLE",
    };

    /// <summary>Adds it to a command.</summary>
    public void AddTo(Command command)
    {
        _role.CompletionSources.Add("promoted", "started");
        command.Add(_role);
    }

    /// <summary>
    /// Returns the role of the location; unspecified for started, null where the option is not given.
    /// </summary>
    /// <param name="session">The command's session.</param>
    /// <exception cref="CommandFailure">It is no such role.</exception>
    public Role? Read(CommandSession session) => session.Value(_role)?.ToLowerInvariant() switch
    {
        null => null,
        "started" => Role.Unspecified,
        "promoted" or "master" or "primary" => Role.Promoted,
        _ => throw CommandFailure.Usage("--role", session.Value(_role), "promoted or started"),
    };

    /// <summary>Returns the role for a new location of a resource or group.</summary>
    /// <exception cref="CommandFailure">It has no such role: the location would count for all of it.</exception>
    public Role ReadFor(CommandSession session, IReadOnlyList<V1.Object> all, string name)
    {
        if (Read(session) != Role.Promoted)
        {
            return Role.Unspecified;
        }

        var found = DeclaredObjects.Resource(all, name);
        var group = found.Group ?? all.FirstOrDefault(item => item.Group?.Members.Contains(name) == true)?.Group;
        return (found.Resource?.Clone_ ?? group?.Clone_)?.Promotable is not null
            ? Role.Promoted
            : throw new CommandFailure(
                ExitCodes.Refused,
                    $"{name} is not a promotable clone, so it has no promoted role; nothing was changed.",
                "Leave --role out.");
    }
}
