#pragma once

#include "app/cli/arguments.h"
#include "engine/real/programs/settings.h"

#include <string>
#include <vector>

/// The options that `host` and `test` share.
namespace lightcone::cli {

/// The value of an option, and an option without one. As in Maelstrom, they may be repeated, and
/// the last one counts.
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

/// "echo, unique-ids, …"
std::string workloadNames();

void addMaelstromOptions(Options&);

/// Needs the number of nodes.
void readMaelstromOptions(const Options&, real::programs::ProgramSettings&);

/// Spreads the latency of the settings as --latency-dist says.
void readLatencyDistribution(const Options&, real::programs::ProgramSettings&);

/// Applies a setting of a cluster line. The error names the option.
void applyOption(real::programs::ProgramSettings&, const std::string& option,
                 const std::string& setting, const std::string& value);

/// Adds the unit to a plain number.
std::string withUnit(const std::string& value, std::string_view unit);

/// Prints to stderr what the log flags ask for.
real::programs::LineListener listenerOf(const Options&);

} // namespace lightcone::cli
