#pragma once

#include "engine/session/session.h"

#include <QString>

#include <vector>

namespace lightcone::panels::editor {

/// An error or a warning about a line of the scenario.
struct Diagnostic
{
    std::size_t line = 0; ///< from 1; 0 if no line is concerned
    std::size_t column = 0;
    std::string message{};
    bool isWarning = false;
    bool isOutOfOrder = false; ///< true if moving the line into time order helps
    std::size_t lastLine = 0; ///< set if the diagnostic concerns several lines
    friend bool operator==(const Diagnostic&, const Diagnostic&) = default;
};

std::vector<Diagnostic> diagnosticsOf(const std::vector<Error>&);

/// Returns the failed lines and the warnings of the current branch. The line numbers refer to the
/// scenario of its trace.
std::vector<Diagnostic> diagnosticsOf(const session::Snapshot&);

/// Transfers a run's diagnostics to the editor's text, which can have further lines for manual
/// actions. Adds a warning for the lines that a failed line has skipped, and sorts by line.
std::vector<Diagnostic> locatedIn(const QString& text, std::vector<Diagnostic>,
                                  const std::string& runScenario);

} // namespace lightcone::panels::editor
