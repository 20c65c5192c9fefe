namespace Microkernel.Driver.V1;

/// <summary>The driver protocol's rules for the names of parameters, which core and drivers read alike.</summary>
public static class ParameterPatterns
{
    /// <summary>
    /// Gives the names that a parameter may be given by, with * for any text, as "lun.*.device" and
    /// "on.*.lun.*.device".
    /// </summary>
    public static IEnumerable<string> NamesOf(Parameter parameter)
    {
        ArgumentNullException.ThrowIfNull(parameter);
        var name = parameter.Family
            ? string.Join('.', parameter.Name.Split('.').Select(part => IsVariable(part) ? "*" : part))
            : parameter.Name;
        return parameter.PerNode ? [name, $"on.*.{name}"] : [name];
    }

    /// <summary>
    /// Tells whether a part of a family's name, as N of "lun.N.device", stands for what a user chooses.
    /// </summary>
    public static bool IsVariable(string part) => part.All(char.IsAsciiLetterUpper);
}
