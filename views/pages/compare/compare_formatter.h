#pragma once

#include "views/pages/compare/compared_runs.h"

#include <QCoreApplication>
#include <QStringList>

namespace lightcone::pages::compare {

/// The sentences of a comparison.
class CompareFormatter
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::pages::compare::CompareFormatter)

public:
    /// "What if you had not crashed n4?"
    static QString whatIfQuestion(const scenario::parser::Act& omitted);

    /// "Raft · 5 nodes · seed 1"
    static QString clusterText(const session::Recording&);

    /// What the runs were given differently, and which one was run on or cut for the comparison.
    static QStringList remarks(const ComparedRuns&);

    /// The promises that a run breaks, with the first one explained; empty if it keeps all.
    static QString violationText(const ComparedRuns&, std::size_t side);

    /// "4 s n1 → n3: AppendEntries"
    static QString eventText(const trace::Trace&, EventId);

    static QString divergenceName(analysis::metrics::Divergence::Kind);

    /// What happens in one run at a divergence.
    static QString divergenceText(const ComparedRuns&, const analysis::metrics::Divergence&,
                                  std::size_t side);
};

} // namespace lightcone::pages::compare
