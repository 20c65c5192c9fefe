using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>A request cannot be carried out. Nothing was changed.</summary>
public sealed class MistakeException(RecipeMistake mistake) : Exception(mistake.Message)
{
    public RecipeMistake Mistake { get; } = mistake;
}
