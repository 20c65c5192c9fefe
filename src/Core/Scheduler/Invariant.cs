using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Microkernel.Scheduling;

/// <summary>Checks what must hold for every input, so that a defect throws before anything acts on it.</summary>
public static class Invariant
{
    /// <summary>Throws unless the condition is true. The check is also made in release builds.</summary>
    /// <exception cref="InvalidOperationException">The condition is false.</exception>
    public static void Holds(
        [DoesNotReturnIf(false)] bool condition, string rule, [CallerMemberName] string? member = null)
    {
        if (!condition)
        {
            throw new InvalidOperationException($"Broken invariant in {member}: {rule}.");
        }
    }
}
