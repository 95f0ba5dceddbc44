#pragma once

#include "app/cli/verbs.h"
#include "engine/core/error.h"
#include "engine/core/time.h"

#include <boost/program_options/options_description.hpp>
#include <boost/program_options/positional_options.hpp>
#include <boost/program_options/variables_map.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::cli {

/// The options of one verb, including --help.
class Options
{
public:
    explicit Options(std::string_view verb);

    boost::program_options::options_description_easy_init add() { return m_named.add_options(); }

    /// A positional argument: the next one or, with `all`, all remaining ones.
    void word(const std::string& name);
    void words(const std::string& name);

    /// Parses the arguments. Returns an exit status if the program should end: after --help or
    /// after a reported error.
    std::optional<int> parse(const Words& arguments);

    [[nodiscard]] bool has(const std::string& name) const { return m_given.count(name) != 0; }
    [[nodiscard]] bool isDefault(const std::string& name) const
    {
        return m_given[name].defaulted();
    }

    template <class T>
    [[nodiscard]] T get(const std::string& name) const
    {
        return m_given[name].as<T>();
    }

    /// The names of all that was given.
    [[nodiscard]] std::vector<std::string> named() const;

    [[nodiscard]] std::vector<std::string> list(const std::string& name) const;

private:
    std::string m_verb;
    boost::program_options::options_description m_named{"Options"};
    boost::program_options::options_description m_words;
    boost::program_options::positional_options_description m_positions;
    boost::program_options::variables_map m_given;
};

/// A duration as in scenarios: "5s". The error names the option.
Result<Duration> durationOf(const Options&, const std::string& option);

/// Fails if the output is one of the inputs, by whatever name. The error names the purpose: "-o".
Result<void> checkNoInput(const std::string& output, std::string_view purpose, const Words& inputs);

/// Prints the error to stderr and returns the exit status.
int complain(std::string_view verb, const Error& error);

} // namespace lightcone::cli
