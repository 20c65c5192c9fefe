using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Create;

/// <summary>Has the cluster expand a recipe, or runs the same code here if it cannot.</summary>
internal static class RecipeCalls
{
    /// <summary>Returns the objects of a recipe, and shows its notes.</summary>
    /// <exception cref="CommandFailure">It has a mistake; <paramref name="optionOf"/> names its field.</exception>
    public static async Task<IReadOnlyList<V1.Object>> ExpandAsync(
        CommandSession session, ExpandRequest request, Func<string, string> optionOf, CancellationToken ct)
    {
        var answer = await AnswerAsync(session, request, optionOf, ct);
        foreach (var note in answer.Notes)
        {
            session.Remark($"note: {note}");
        }

        return answer.Objects;
    }

    /// <summary>Returns the whole answer.</summary>
    public static async Task<ExpandResponse> AnswerAsync(
        CommandSession session, ExpandRequest request, Func<string, string> optionOf, CancellationToken cancellation)
    {
        var answer = await AskAsync(session, request, cancellation);
        // A sidecar of the previous release finds no recipe in a request that it does not know.
        if (answer is null or { Mistakes: [{ Kind: RecipeMistakeKind.Invalid, Field: "" }] })
        {
            answer = await RecipeBook.ExpandAsync(request, new SessionReader(session), cancellation);
        }

        return answer.Mistakes is [var mistake, ..]
            ? throw MistakeFailures.Of(mistake, optionOf(mistake.Field))
            : answer;
    }

    private static async Task<ExpandResponse?> AskAsync(
        CommandSession session, ExpandRequest request, CancellationToken cancellation)
    {
        try
        {
            return await session.ReadAsync(
                "Checking",
                (invoker, options) => new RecipeService.RecipeServiceClient(invoker).ExpandAsync(request, options),
                cancellation);
        }
        catch (CommandFailure e) when (e.IsUnknownCall || e.ExitCode is ExitCodes.Refused or ExitCodes.Unreachable)
        {
            // Without the sidecar or the role for it, the caller's own rights decide.
            return null;
        }
    }
}
