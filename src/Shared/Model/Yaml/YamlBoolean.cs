namespace Microkernel.Model.Yaml;

/// <summary>The truth values of YAML 1.2's core schema.</summary>
public static class YamlBoolean
{
    /// <summary>Returns the value; null for any other text, including "yes" and "on".</summary>
    public static bool? Parse(string text) => text switch
    {
        "true" or "True" or "TRUE" => true,
        "false" or "False" or "FALSE" => false,
        _ => null,
    };
}
