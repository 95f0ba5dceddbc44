#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/session/runner/linearizability.h"
#include "views/common/theme/theme.h"
#include "views/pages/compare/compared_runs.h"

#include <QFrame>
#include <QGridLayout>
#include <QLabel>
#include <QVBoxLayout>

#include <array>
#include <memory>

namespace lightcone::pages::compare {

/// The text column of a comparison: its heading, the metrics of both runs, and what happened in
/// only one run.
class CompareColumn final : public QFrame
{
    Q_OBJECT

public:
    CompareColumn(const common::theme::Theme& theme, std::shared_ptr<const ComparedRuns> compared,
                  QWidget* parent);

    /// Returns the layout for buttons, below the texts.
    [[nodiscard]] QVBoxLayout& footerLayout() { return *m_foot; }

    /// Shows or hides the results. A lesson hides them until playback has reached them.
    void setResultsShown(bool shown) { m_results->setVisible(shown); }

    /// Adds the linearizability result to the checks of one run.
    void setLinearizability(std::size_t side, const session::LinearizabilityPtr& checked);

signals:
    void momentChosen(lightcone::Instant moment);
    void divergenceChosen(const lightcone::analysis::metrics::Divergence& found);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void addMetrics();
    void addMetric(QGridLayout& grid, const QString& name, const std::array<QString, 2>& values,
                   int better);
    void addSkipped();
    void addEpisodes();
    void addEpisode(const explain::episodes::Episode& episode, std::size_t side, const char* group,
                    const explain::episodes::Episode* inOther = nullptr);
    void addDivergences();
    void addSection(const QString& title);
    QWidget* addEntry(describe::Tone tone, const QString& title, const QString& time,
                      const QString& text, Instant moment);
    [[nodiscard]] QString instantText(Instant at, std::size_t side) const;
    [[nodiscard]] QString timeText(Duration time, std::size_t side) const;

    const common::theme::Theme& m_theme;
    std::shared_ptr<const ComparedRuns> m_compared;
    std::array<render::Vocabulary, 2> m_vocabularies;
    QWidget* m_results;
    QVBoxLayout* m_list; ///< the layout of m_results
    QVBoxLayout* m_foot;
    std::array<QLabel*, 2> m_checks{};
};

} // namespace lightcone::pages::compare
