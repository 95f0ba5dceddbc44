#pragma once

#include "engine/analysis/checkers/checks.h"
#include "views/common/theme/theme.h"
#include "views/panels/logs/log_digest.h"

#include <QTextBrowser>

#include <string>
#include <vector>

namespace lightcone::panels::logs {

/// A report on an imported run: the verdict with the offending lines, the topics, and how much was
/// read and corrected. Each finding links to its event.
class LogFindingsView final : public QTextBrowser
{
    Q_OBJECT

public:
    LogFindingsView(const common::theme::Theme& theme, common::run::RunView& run,
                    const LogDigester& digester, QWidget* parent = nullptr);

    /// Sets which links the page offers. `runs` is the number of runs in the files.
    void setOfferedLinks(bool mapping, std::size_t runs);

    /// Tells the page the views' current filter, wherever it was set.
    void setFilter(const QString& query);

    /// Returns the event to show first: the first violation, or else the last election, or else the
    /// beginning of a log without timestamps. Otherwise returns EventId{}.
    [[nodiscard]] EventId initialEvent() const;

    static QString nameOf(analysis::checkers::VerdictStatus status);

signals:
    void eventRequested(lightcone::EventId event);
    void filterRequested(const QString& query);
    void unparsedLinesRequested();
    void mappingRequested();
    void runChoiceRequested();

private:
    void reloadTopics();
    void refresh();
    void followLink(const QUrl& url);
    void toggleTopic(const std::string& topic);
    [[nodiscard]] QString topicsQuery() const;
    [[nodiscard]] QString sourceHtml() const;
    [[nodiscard]] QString verdictHtml() const;
    [[nodiscard]] QString checkHtml(const analysis::checkers::Check& check) const;
    [[nodiscard]] QString summariesHtml() const;
    [[nodiscard]] QString topicsHtml() const;
    [[nodiscard]] QString correctionsHtml() const;
    [[nodiscard]] QString link(const QString& target, const QString& text) const;
    [[nodiscard]] QString linkTo(EventId event) const;
    [[nodiscard]] QString coloredHtml(render::ColorRole color, const QString& text) const;
    [[nodiscard]] QString sectionHtml(const QString& title) const;
    [[nodiscard]] QString translatedText(const std::string& text) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    const LogDigester& m_digester;
    bool m_offersMapping = false;
    std::size_t m_runs = 0;
    std::vector<std::string> m_topics; ///< the offered topics, most frequent first
    std::vector<std::string> m_chosen;
};

} // namespace lightcone::panels::logs
