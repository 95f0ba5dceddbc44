#pragma once

#include "app/cli/verbs.h"
#include "app/common/wrong_input.h"
#include "engine/core/time.h"

#include <boost/program_options/options_description.hpp>
#include <boost/program_options/positional_options.hpp>
#include <boost/program_options/value_semantic.hpp>
#include <boost/program_options/variables_map.hpp>

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::cli {

namespace options = boost::program_options;

/// Runs a subcommand's work, or its work on one of several files, and returns the exit status. If
/// the work throws WrongInput, prints the error and returns `refusal`.
int runReportingErrors(std::string_view verb, const std::function<int()>& work,
                       int refusal = exitBadInput);

/// The options of one subcommand, including --help.
class Options
{
public:
    explicit Options(std::string_view verb);

    options::options_description_easy_init add() { return m_named.add_options(); }

    /// These declare the next positional argument, or a list of all remaining arguments.
    void addPositional(const std::string& name);
    void addPositionalList(const std::string& name);

    /// Parses the arguments, and applies applyCommonForms(). A subcommand that writes a file gets
    /// the option --force. Ends the subcommand if the arguments are wrong or name a protected file
    /// as an output, and after --help.
    void parse(const Arguments& arguments);

    [[nodiscard]] const std::string& verb() const { return m_verb; }

    /// Sets an option, unless it already has a value.
    void setIfMissing(const std::string& name, std::string value);

    /// Gives the option `name` the text of `synonym`. Refuses if both are given.
    void takeAsSynonym(const std::string& synonym, const std::string& name);

    [[nodiscard]] bool has(const std::string& name) const { return m_values.count(name) != 0; }
    [[nodiscard]] bool isDefault(const std::string& name) const
    {
        return m_values[name].defaulted();
    }

    template <class T>
    [[nodiscard]] T get(const std::string& name) const
    {
        return m_values[name].as<T>();
    }

    template <class T = std::string>
    [[nodiscard]] std::optional<T> find(const std::string& name) const
    {
        return has(name) ? std::optional(get<T>(name)) : std::nullopt;
    }

    /// Returns the names of all options and arguments that the user gave.
    [[nodiscard]] std::vector<std::string> specifiedNames() const;

    [[nodiscard]] std::vector<std::string> list(const std::string& name) const;

    /// Returns the only value of a positional list. Calls refuse() with the message `expected`
    /// unless there is exactly one value.
    [[nodiscard]] std::string requireSingle(const std::string& name, std::string expected) const;

    /// Prints a line to stderr, after the names of the program and the subcommand.
    void warn(std::string_view text) const;

private:
    std::string m_verb;
    options::options_description m_named{"Options"};
    options::options_description m_positionalOptions;
    options::positional_options_description m_positions;
    options::variables_map m_values;
};

/// Parses an option as a duration in scenario syntax, such as "5s". The error names the option.
Duration durationOf(const Options&, const std::string& option);

/// Refuses an output file that is also an input, even under another name. The error names the
/// `purpose`, such as "-o".
void refuseIfOutputIsInput(const std::string& output, std::string_view purpose,
                           const Arguments& inputs);

/// Refuses an output that is the scenario's own file.
void refuseIfOutputIsScenario(const std::string& output, const std::string& purpose,
                              const std::string& scenario);

/// Prints a warning about a file to stderr, if `text` is set.
void warnOfFile(const std::string& file, const std::optional<std::string>& text);

/// Prints the error to stderr and returns the exit status.
int reportError(std::string_view verb, const Error& error);

} // namespace lightcone::cli
