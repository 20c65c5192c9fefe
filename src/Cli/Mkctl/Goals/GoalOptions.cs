using System.CommandLine;
using Microkernel.Cli.CommandLine;

namespace Microkernel.Cli.Goals;

/// <summary>The options of commands that have a goal.</summary>
internal sealed class GoalOptions
{
    private readonly WaitOption _wait = new();

    private readonly Option<bool> _force = new("--force")
    {
        Description = "Ask for it even if it cannot happen now; it is pending until it can.",
    };

    /// <summary>Adds them to a command.</summary>
    /// <param name="command">The command.</param>
    /// <param name="mayRefuse">Whether there is anything to force.</param>
    public void AddTo(Command command, bool mayRefuse = true)
    {
        _wait.AddTo(command);
        if (mayRefuse)
        {
            command.Add(_force);
        }
    }

    /// <summary>Begins to pursue a goal as the user wants it.</summary>
    public GoalTracker Pursue(CommandSession session, string doing, V1.WaitRequest goal, string undo = "") =>
        new(session, doing, goal, undo) { Waits = _wait.IsGiven(session), Forces = session.Value(_force) };
}
