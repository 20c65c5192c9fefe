using System.CommandLine;

namespace Microkernel.Cli.CommandLine;

/// <summary>Lets arguments that name a node or a resource be written as KIND/NAME too.</summary>
internal static class KindPrefix
{
    /// <summary>Returns the value of an argument without the kind that the argument implies.</summary>
    public static T Remove<T>(Argument argument, T value) => value switch
    {
        string name => (T)(object)NameIn(argument, name),
        string[] names => (T)(object)Array.ConvertAll(names, name => NameIn(argument, name)),
        _ => value,
    };

    private static string NameIn(Argument argument, string text) => text.Split('/') is [var kind, { Length: > 0 } name]
        && (argument.Name, kind.ToUpperInvariant()) is ("NODE", "NODE") or ("RESOURCE", "RESOURCE" or "GROUP")
            ? name
            : text;
}
