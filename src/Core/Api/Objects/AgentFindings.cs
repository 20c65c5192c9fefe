using Microkernel.Model.Validation;

namespace Microkernel.Api.Objects;

/// <summary>What agents have said about the objects of a change.</summary>
/// <param name="Problems">What is refused in any case.</param>
/// <param name="Forcible">What is refused only because the change is not forced.</param>
/// <param name="Risks">What force accepts, such as running services that the change would stop for good.</param>
/// <param name="Warnings">What may surprise.</param>
internal sealed record AgentFindings(
    List<FieldProblem> Problems, List<FieldProblem> Forcible, List<string> Risks, List<V1.FieldWarning> Warnings);
