namespace Microkernel.Linux;

/// <summary>A program that is recorded on the host, so that others find it after this process has ended.</summary>
internal interface IRecordedProgram
{
    /// <summary>
    /// Adds the mark by which its processes are found before their ids are recorded, and in other sessions.
    /// </summary>
    Dictionary<string, string> Marked(IReadOnlyDictionary<string, string> environment);

    /// <summary>Records its process id.</summary>
    void Started(int processId);

    /// <summary>It has ended in order, or never began: what it left running, it left on purpose.</summary>
    void Finished();

    /// <summary>Kills its session; the record stays for as long as any of its processes does.</summary>
    void Kill();
}
