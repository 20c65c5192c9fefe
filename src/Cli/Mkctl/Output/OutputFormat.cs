namespace Microkernel.Cli.Output;

/// <summary>Forms of results. docs/generate puts the other comments here into the manual.</summary>
/// <remarks>
/// With <c>json</c> or <c>yaml</c>, <c>get</c> and <c>import</c> print manifests that <c>apply</c> accepts. Results go
/// to standard output, and messages, prompts and progress go to standard error. Colour and progress appear only on a
/// terminal. To turn colour off, use <c>--no-color</c>, <c>NO_COLOR=1</c> or <c>TERM=dumb</c>.
/// </remarks>
internal enum OutputFormat
{
    /// <summary>The default, for people. <c>status</c> fits 80 columns, and other tables fit the terminal.</summary>
    Table,

    /// <summary>
    /// More columns, regardless of the width. <c>status</c> lists every resource, ring peer and driver.
    /// </summary>
    Wide,

    /// <summary>The API's response in proto3 JSON, with all fields. <c>events</c> prints one object per line.</summary>
    Json,

    /// <summary>The same data in the notation of manifests.</summary>
    Yaml,

    /// <summary>One name per line, such as <c>Node/vapp1</c>. <c>events</c> prints sequence numbers.</summary>
    Name,

    /// <summary>The output and exit codes of a monitoring plugin. Only for <c>status</c>.</summary>
    Nagios,
}
