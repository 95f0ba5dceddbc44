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

/// Does the work of a verb, or its work on one of several files. Returns the work's exit status,
/// or `refusal` after it has reported what was refused.
int runReportingErrors(std::string_view verb, const std::function<int()>& work,
                       int refusal = exitBadInput);

/// The options of one verb, including --help.
class Options
{
public:
    explicit Options(std::string_view verb);

    options::options_description_easy_init add() { return m_named.add_options(); }

    /// For options that a verb got after a release: an abbreviation that fits one of its other
    /// options keeps meaning that one.
    options::options_description_easy_init addUnabbreviated() { return m_later.add_options(); }

    /// A positional argument: the next one or, with `all`, all remaining ones.
    void addPositional(const std::string& name);
    void addPositionalList(const std::string& name);

    /// Parses the arguments, with their common forms. Ends the verb if they are wrong, and after
    /// --help.
    void parse(const Arguments& arguments);

    /// Gives a value to an option that has none.
    void setIfMissing(const std::string& name, std::string value);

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

    /// The names of all that was given.
    [[nodiscard]] std::vector<std::string> specifiedNames() const;

    [[nodiscard]] std::vector<std::string> list(const std::string& name) const;

    /// The positional argument of which there must be one; otherwise `expected` is refused.
    [[nodiscard]] std::string requireSingle(const std::string& name, std::string expected) const;

    /// Prints a line to stderr, after the names of the program and the verb.
    void warn(std::string_view text) const;

private:
    std::string m_verb;
    options::options_description m_named{"Options"};
    options::options_description m_later;
    options::options_description m_positionalOptions;
    options::positional_options_description m_positions;
    options::variables_map m_values;
};

/// A duration as in scenarios: "5s". The error names the option.
Duration durationOf(const Options&, const std::string& option);

/// Refuses an output that is one of the inputs, by whatever name. The error names the purpose:
/// "-o".
void refuseIfOutputIsInput(const std::string& output, std::string_view purpose,
                           const Arguments& inputs);

/// Refuses an output that is the scenario's own file.
void refuseIfOutputIsScenario(const std::string& output, const std::string& purpose,
                              const std::string& scenario);

/// Prints what there is to say about a file to stderr, if there is anything.
void warnOfFile(const std::string& file, const std::optional<std::string>& text);

/// Prints the error to stderr and returns the exit status.
int reportError(std::string_view verb, const Error& error);

} // namespace lightcone::cli
