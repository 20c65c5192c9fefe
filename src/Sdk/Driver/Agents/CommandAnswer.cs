using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>Builds the answers of commands.</summary>
public static class CommandAnswer
{
    /// <summary>Returns a success with one result, which is also its reason for people.</summary>
    public static ResourceResult Of(ResourceState state, string name, string value) =>
        new(Outcome.Ok, state, value) { Results = new Dictionary<string, string> { [name] = value } };
}
