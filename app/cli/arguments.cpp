#include "app/cli/arguments.h"

#include "app/cli/grammar/common_forms.h"
#include "app/cli/grammar/protected_files.h"
#include "app/cli/grammar/standard_streams.h"
#include "app/cli/memory_guard.h"
#include "app/common/option_style.h"
#include "app/common/passwords.h"
#include "engine/core/output_file.h"
#include "engine/describe/printable.h"

#include <boost/program_options/errors.hpp>
#include <boost/program_options/parsers.hpp>

#include <algorithm>
#include <cstdint>
#include <iostream>
#include <typeinfo>

namespace lightcone::cli {

namespace {

/// Thrown to end a subcommand after --help has been printed.
struct HelpShown
{
};

/// Gives the value of --duration to the subcommand's own option `name`, such as "time".
void renameDuration(std::vector<options::option>& words, const std::string& name)
{
    for (auto& word : words) {
        if (word.string_key != "duration") {
            continue;
        }
        if (const auto time = parseDuration(withoutPassword(word.value.front())); !time) {
            refuse("--duration: " + time.error().message);
        }
        word.string_key = name;
    }
}

/// Refuses negative values for unsigned options, because Boost would read -1 as the type's maximum.
/// --seed is exempt, because any number is a valid seed.
void refuseNegativeCounts(const options::parsed_options& parsed)
{
    for (const auto& word : parsed.options) {
        if (word.string_key == "seed" || word.value.empty() || !word.value[0].starts_with('-')) {
            continue;
        }
        const auto* option = parsed.description->find_nothrow(word.string_key, false);
        const auto* typed = option == nullptr
            ? nullptr
            : dynamic_cast<const options::typed_value_base*>(option->semantic().get());
        if (typed != nullptr
            && (typed->value_type() == typeid(std::uint32_t)
                || typed->value_type() == typeid(std::uint64_t))) {
            refuse("--" + word.string_key + ": expected a count, found the negative value '"
                   + describe::printableLine(withoutPassword(word.value[0])) + "'");
        }
    }
}

} // namespace

int runReportingErrors(std::string_view verb, const std::function<int()>& work, int refusal)
{
    try {
        return work();
    } catch (const HelpShown&) {
        return exitSuccess;
    } catch (const WrongInput& refused) {
        reportError(verb, refused.error);
        return refusal;
    }
}

Options::Options(std::string_view verb)
    : m_verb(verb)
{
    m_named.add_options()("help,h", "show this help and exit");
}

void Options::addPositional(const std::string& name)
{
    m_positionalOptions.add_options()(name.c_str(), options::value<std::vector<std::string>>());
    m_positions.add(name.c_str(), 1);
}

void Options::addPositionalList(const std::string& name)
{
    m_positionalOptions.add_options()(name.c_str(), options::value<std::vector<std::string>>());
    m_positions.add(name.c_str(), -1);
}

void Options::parse(const Arguments& arguments)
{
    const auto all = subcommands();
    const auto verb = std::find_if(all.begin(), all.end(),
                                   [&](const Subcommand& known) { return known.name == m_verb; });
    const auto usage = " (usage: lightcone-cli " + std::string(verb->usage) + ")";
    const auto duration = otherNameOfDuration(m_verb);
    if (!duration.empty()) {
        add()("duration", options::value<std::string>(),
              ("how long to run, such as 10s; same as --" + duration).c_str());
    }
    if (takesOutputFile(m_verb, m_named) || takesOutputFile(m_verb, m_positionalOptions)) {
        add()("force", "let the output replace a log, a history, a scenario or a trace");
    }
    Arguments outputs;
    try {
        options::options_description everything;
        everything.add(m_named).add(m_positionalOptions);
        auto parsed = options::command_line_parser(arguments)
                          .options(everything)
                          .positional(m_positions)
                          .style(fullOptionNames)
                          .run();
        if (!duration.empty()) {
            renameDuration(parsed.options, duration);
        }
        const auto isHelp = [](const options::option& word) { return word.string_key == "help"; };
        if (std::ranges::none_of(parsed.options, isHelp)) {
            applyCommonForms(m_verb, parsed.options);
        }
        outputs = outputFilesOf(m_verb, parsed.options);
        refuseNegativeCounts(parsed);
        options::store(parsed, m_values);
        options::notify(m_values);
    } catch (const options::unknown_option& error) {
        refuse("unrecognised option '" + redactUnknownArgument(error.get_option_name()) + "'"
               + usage);
    } catch (const options::error& error) {
        refuse(error.what() + usage);
    }
    if (has("help")) {
        std::cout << "Usage: lightcone-cli " << verb->usage << "\n"
                  << verb->summary << "\n\nExample: lightcone-cli " << verb->example << "\n\n"
                  << m_named;
        throw HelpShown();
    }
    for (const auto* inputs : {"file", "scenario"}) {
        for (const auto& input : list(inputs)) {
            if (isSameFile(input, standardOutputPath)) {
                refuse("is also the standard output: expected another file for the output", input);
            }
        }
        if (has(inputs)) {
            setGuardedInput(list(inputs).front());
        }
    }
    for (const auto& output : outputs) {
        refuseIfProtected(*this, output);
    }
}

void Options::setIfMissing(const std::string& name, std::string value)
{
    m_values.emplace(name, options::variable_value(std::move(value), true));
}

void Options::takeAsSynonym(const std::string& synonym, const std::string& name)
{
    if (const auto value = find(synonym)) {
        if (has(name)) {
            refuse("expected only one of --" + synonym + " and --" + name);
        }
        setIfMissing(name, *value);
    }
}

std::vector<std::string> Options::specifiedNames() const
{
    std::vector<std::string> names;
    for (const auto& [name, value] : m_values) {
        if (!value.defaulted()) {
            names.push_back(name);
        }
    }
    return names;
}

std::vector<std::string> Options::list(const std::string& name) const
{
    return has(name) ? m_values[name].as<std::vector<std::string>>() : std::vector<std::string>{};
}

std::string Options::requireSingle(const std::string& name, std::string expected) const
{
    if (list(name).size() != 1) {
        refuse(std::move(expected));
    }
    return list(name).front();
}

void Options::warn(std::string_view text) const
{
    std::cerr << "lightcone-cli " << m_verb << ": " << text << '\n';
}

Duration durationOf(const Options& given, const std::string& option)
{
    const auto duration = parseDuration(given.get<std::string>(option));
    if (!duration) {
        refuse("--" + option + ": " + duration.error().message);
    }
    if (*duration < Duration::zero()) {
        refuse("--" + option + ": expected a duration of 0 or more");
    }
    return *duration;
}

void refuseIfOutputIsInput(const std::string& output, std::string_view purpose,
                           const Arguments& inputs)
{
    for (const auto& input : inputs) {
        if (isSameFile(output, input)) {
            refuse("is the input " + (input == output ? "itself" : input)
                       + ": expected another file for " + std::string(purpose),
                   output);
        }
    }
}

void refuseIfOutputIsScenario(const std::string& output, const std::string& purpose,
                              const std::string& scenario)
{
    if (isSameFile(output, scenario)) {
        refuse("is the scenario itself: expected another file for " + purpose, output);
    }
}

void warnOfFile(const std::string& file, const std::optional<std::string>& text)
{
    if (text && !text->empty()) {
        std::cerr << "lightcone-cli: " << file << ": " << *text << '\n';
    }
}

int reportError(std::string_view verb, const Error& error)
{
    auto shown = error;
    shown.file = describe::printableLine(error.file);
    std::cerr << "lightcone-cli " << verb << ": " << shown.text() << '\n';
    return exitBadInput;
}

} // namespace lightcone::cli
