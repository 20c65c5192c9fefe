namespace Microkernel.TestSupport;

/// <summary>Finds the programs that tests start outside of the lab.</summary>
public static class TestedProgram
{
    /// <summary>Returns a program's path in the folders of MICROKERNEL_PROGRAMS, or else beside the tests.</summary>
    /// <exception cref="FileNotFoundException">It is not there.</exception>
    public static string PathOf(string name)
    {
        var folders = Environment.GetEnvironmentVariable("MICROKERNEL_PROGRAMS") is { Length: > 0 } listed
            ? listed.Split(':')
            : [AppContext.BaseDirectory];
        return folders.Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists)
            ?? throw new FileNotFoundException($"There is no '{name}' in {string.Join(", ", folders)}.", name);
    }
}
