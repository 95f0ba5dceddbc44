#pragma once

#include "views/pages/compare/compared_runs.h"

#include <QCoreApplication>
#include <QStringList>

namespace lightcone::pages::compare {

/// Formats the texts of a comparison.
class CompareFormatter
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::pages::compare::CompareFormatter)

public:
    /// "What if you had not crashed n4?"
    static QString whatIfQuestion(const scenario::parser::Act& omitted);

    /// "Raft · 5 nodes · seed 1"
    static QString clusterText(const session::Recording&);

    /// Returns remarks on the comparison: which settings differ, and which run was extended or
    /// truncated to match the other.
    static QStringList remarks(const ComparedRuns&);

    /// Returns the checks that a run violates, with an explanation of the first. Empty if there is
    /// no violation.
    static QString violationText(const ComparedRuns&, std::size_t side);

    /// "4 s n1 → n3: AppendEntries"
    static QString eventText(const trace::Trace&, EventId);

    static QString divergenceName(analysis::metrics::Divergence::Kind);

    /// Describes what happens in one of the runs at a divergence.
    static QString divergenceText(const ComparedRuns&, const analysis::metrics::Divergence&,
                                  std::size_t side);
};

} // namespace lightcone::pages::compare
