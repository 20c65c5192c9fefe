using System.Text;
using Google.Protobuf.WellKnownTypes;
using Google.Rpc;
using Grpc.Core;
using Microkernel.Model.Validation;
using Status = Google.Rpc.Status;

namespace Microkernel.Api.Calls;

/// <summary>Builds the error for objects that fail validation, field by field.</summary>
internal static class ValidationErrors
{
    /// <summary>Bytes of one problem: what it quotes may be as long as a request.</summary>
    private const int ProblemMax = 600;

    /// <summary>Bytes that are kept for the last entry and for what wraps the others.</summary>
    private const int Reserve = 200;

    /// <summary>
    /// INVALID_ARGUMENT with a google.rpc.BadRequest that names each field, as far as they fit into an answer (<see
    /// cref="ErrorTruncation"/>); the last entry says that there are more. If force would accept them all, the
    /// risks of that are a second detail.
    /// </summary>
    public static RpcException Exception(IReadOnlyList<FieldProblem> problems, params IReadOnlyList<string> risks)
    {
        var found = problems.Distinct().ToList();
        var message = StatusMessage.Shorten(found[0].ToString(), ProblemMax) +
            (found.Count == 1 ? "" : $" (and {found.Count - 1} more)");
        var details = new BadRequest();
        Any[] forcible = risks.Count == 0
            ? []
            : [Any.Pack(new V1.ForcibleRisk { Reason = StatusMessage.Shorten(string.Join(". ", risks), ProblemMax) })];
        var room = ErrorTruncation.DetailsMax - Encoding.UTF8.GetByteCount(message) - Reserve
            - forcible.Sum(detail => detail.CalculateSize());
        foreach (var violation in found.Select(Violation))
        {
            room -= violation.CalculateSize() + 3;
            if (room < 0)
            {
                break;
            }

            details.FieldViolations.Add(violation);
        }
        if (details.FieldViolations.Count < found.Count)
        {
            details.FieldViolations.Add(new BadRequest.Types.FieldViolation
            {
                Field = "objects",
                Description = "There are more problems; they are named once these are fixed",
            });
        }

        return new Status
        {
            Code = (int)StatusCode.InvalidArgument,
            Message = message,
            Details = { Any.Pack(details), forcible },
        }.ToRpcException();
    }

    private static BadRequest.Types.FieldViolation Violation(FieldProblem problem) => new()
    {
        Field = StatusMessage.Shorten($"{problem.Kind}/{problem.Name}: {problem.Path}", ProblemMax),
        Description = StatusMessage.Shorten(Describe(problem), ProblemMax),
    };

    private static string Describe(FieldProblem problem)
    {
        var found = problem.Value is null ? "" : $", found '{problem.Value}'";
        return problem.Expected is null
            ? problem.Message + found
            : $"{problem.Message}{found}; expected {problem.Expected}";
    }
}
