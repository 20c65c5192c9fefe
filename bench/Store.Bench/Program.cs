using Store.Bench.Sections;

// The script `run` says what the arguments are, and builds the members.
try
{
    var options = BenchOptions.Parse(args);
    if (options.Sections.Except(Comparison.Names).FirstOrDefault() is { } unknown)
    {
        throw new FormatException($"{unknown}: no such section; there are {string.Join(", ", Comparison.Names)}");
    }

    return await Comparison.RunAsync(options);
}
catch (FormatException e)
{
    Console.Error.WriteLine(e.Message);
    return 2;
}
