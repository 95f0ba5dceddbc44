#pragma once

#include "engine/session/stepping/allowed_choices.h"

#include <optional>
#include <string>
#include <vector>

/// A *named choice* is a choice in the form in which a solution has it, such as "deliver Vote from
/// n3 to n1". It names a message by sender, receiver and type, so it also applies to a run whose
/// events have other numbers.
namespace lightcone::lessons {

/// Returns the choices that a run has made up to `last`.
std::vector<std::string> namedChoicesIn(const trace::Trace&, const session::AllowedChoices&,
                                        EventId last);

/// Returns the choices of a stored solution, spelt as namedChoicesIn() spells them.
std::vector<std::string> namedChoicesOf(const std::vector<std::string>& solution,
                                        const session::AllowedChoices&);

/// Returns the line that makes the choice after the event `last`: "pick #21". Returns nullopt if
/// the choice is not allowed, or if its message is not in flight.
std::optional<std::string> lineOfNamedChoice(const std::string& choice, const trace::Trace&,
                                             const session::AllowedChoices&, EventId last);

} // namespace lightcone::lessons
