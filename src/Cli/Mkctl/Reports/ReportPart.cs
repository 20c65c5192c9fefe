namespace Microkernel.Cli.Reports;

/// <summary>One file of a report.</summary>
/// <param name="Name">Its path in the archive.</param>
/// <param name="ReadAsync">Gets its text; may fail, which the report then says in its place.</param>
internal sealed record ReportPart(string Name, Func<CancellationToken, Task<string>> ReadAsync);
