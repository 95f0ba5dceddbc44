#pragma once

#include "app/cli/arguments.h"
#include "engine/real/programs/settings.h"

#include <string>
#include <vector>

/// The options that `host` and `test` share.
namespace lightcone::cli {

/// An option, with or without a value, that may be repeated. As in Maelstrom, the last occurrence
/// counts.
template <class Base>
class Repeatable final : public Base
{
public:
    using Base::Base;

    void xparse(boost::any& value, const std::vector<std::string>& words) const override
    {
        value.clear();
        Base::xparse(value, words);
    }
};

template <class Value = std::string>
options::typed_value<Value>* repeatableValue()
{
    // The option takes ownership.
    return new Repeatable<options::typed_value<Value>>(nullptr);
}

options::value_semantic* repeatableSwitch();

/// Returns the list "echo, unique-ids, …".
std::string workloadNames();

void addMaelstromOptions(Options&);

/// Applies the options to the settings, which must already have the number of nodes.
void readMaelstromOptions(const Options&, real::programs::ProgramSettings&);

/// Applies the distribution of --latency-dist to the latency in the settings.
void readLatencyDistribution(const Options&, real::programs::ProgramSettings&);

/// Applies a setting of a cluster line. The error names the option.
void applyOption(real::programs::ProgramSettings&, const std::string& option,
                 const std::string& setting, const std::string& value);

/// Appends the unit if the value is a plain number.
std::string withUnit(const std::string& value, std::string_view unit);

/// Returns a listener that prints to stderr what the log flags ask for.
real::programs::LineListener listenerOf(const Options&);

} // namespace lightcone::cli
