#pragma once

#include <string>
#include <string_view>

/// The editor's text in a saved session, if that text has not run, for example because it has an
/// error. Comments hold the text, so the file stays a valid scenario.
namespace lightcone::session {

constexpr std::string_view typedTextPrefix = "#: typed |";

/// Appends the typed text to a text from Session::toSessionText(). An empty text adds nothing.
std::string withTypedText(std::string scenario, std::string_view typed);

/// Returns the text that withTypedText() has stored, or an empty string.
std::string readTypedText(std::string_view scenario);

} // namespace lightcone::session
