namespace Microkernel.Driver;

/// <summary>Tells secrets by their names: no metadata format of agents marks them.</summary>
public static class SecretNames
{
    /// <summary>
    /// Tells whether a parameter of this name holds a secret itself, not a file or script that has it.
    /// </summary>
    public static bool IsSecret(string parameter) => SecretWords.IsSecret(parameter);
}
