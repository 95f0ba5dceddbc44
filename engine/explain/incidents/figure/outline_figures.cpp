#include "engine/explain/incidents/figure/outline_figures.h"

#include "engine/explain/episodes/overview.h"
#include "engine/render/timeline/run_strip.h"

#include <algorithm>

namespace lightcone::explain::incidents {

using episodes::Episode;
using episodes::Figure;

void omitReportedImpact(Figure& figure, const Episode& episode, const RunOutline& outline,
                        const trace::RunInfo& about, const render::Vocabulary& vocabulary)
{
    if (const auto rest = outline.withoutReportedImpact(episode)) {
        figure.lines.clear();
        for (auto& line : formatEpisode(*rest, about, vocabulary).lines) {
            figure.lines.push_back({std::move(line)});
        }
    }
}

OutlineFigures::OutlineFigures(const episodes::FigureBuilder& builder, session::RunPrefix run,
                               Progress progress)
    : m_builder(builder)
    , m_run(std::move(run))
    , m_progress{.cancelled = std::move(progress.cancelled)}
    , m_outline(outlineOf(builder.finder(), builder.episodeLog()))
{
}

std::vector<RunOutline::Entry> OutlineFigures::entriesIn(EventId first, EventId last) const
{
    auto all = m_outline.entries;
    const auto from = first.value > 1 ? m_run.trace()[first].at : Instant::min();
    const auto to =
        last && last.value < m_run.trace().size() ? m_run.trace()[last].at : Instant::max();
    std::erase_if(all, [&](const RunOutline::Entry& each) {
        const auto* episode = std::get_if<Episode>(&each);
        return episode != nullptr
            ? (!episode->open && episode->to < from) || episode->from > to
            : std::get<Incident>(each).coversUntil < from || std::get<Incident>(each).begins > to;
    });
    return all;
}

Figure OutlineFigures::figureFor(const RunOutline::Entry& entry) const
{
    const auto* episode = std::get_if<Episode>(&entry);
    if (episode == nullptr) {
        return figureOfIncident(std::get<Incident>(entry));
    }
    auto figure = m_builder.figureFor(*episode);
    omitReportedImpact(figure, *episode, m_outline, m_run.trace().about(), m_builder.vocabulary());
    return figure;
}

Figure::Card OutlineFigures::cardOf(const Incident& incident) const
{
    const auto& about = m_run.trace().about();
    const auto& vocabulary = m_builder.vocabulary();
    const auto& log = m_builder.episodeLog();
    Figure::Card card{.omissionNote = vocabulary.translate("Only the first messages are shown.")};
    if (hasCostTable(incident)) {
        auto table = textOf(incident, costTableOf(m_run, incident, m_progress), about, vocabulary);
        card.conclusion = std::move(table.conclusion);
        if (table.isWorthShowing()) {
            table.rows.insert(table.rows.begin(), {vocabulary.translate("Reruns"), table.columns});
        } else {
            table.rows.clear();
        }
        for (auto& row : table.rows) {
            row.cells.insert(row.cells.begin(), row.label);
            card.table.push_back(std::move(row.cells));
        }
    }
    if (!m_index) {
        m_index = std::make_shared<render::OverviewIndex>(m_run.recording.trace);
        m_index->grow(log.last);
    }
    render::OverviewOptions options{.now = log.now, .vocabulary = vocabulary};
    showInOverview(log, about, options);
    // Limit the strip's range, so that the impact fills at least a third of the width even if a
    // fault lasts much longer.
    const auto length = std::max(incident.range.to - incident.range.from, incident.range.slowAfter);
    const auto from = std::max(incident.range.from - length / 4, m_run.begin());
    const auto end = std::min(incident.coversUntil, incident.range.to + 3 * length / 2);
    const auto to = std::max(std::min(end + length / 4, log.now), from + Duration(1));
    card.drawStrip = [index = m_index, options = std::move(options), from,
                      to](double width, const render::TextMeasure& measure) {
        const auto scale =
            overviewScale(index->trace().about(), {from, to, width}, options.vocabulary, measure);
        return drawRunStripFigure(*index, scale, options, measure);
    };
    return card;
}

Figure OutlineFigures::figureOfIncident(const Incident& incident) const
{
    const auto& vocabulary = m_builder.vocabulary();
    const auto& log = m_builder.episodeLog();
    const auto text = textOf(incident, m_run.trace().about(), vocabulary);
    Figure figure{.title = titleOf(text), .card = cardOf(incident)};
    for (const auto& sentence : text.summary) {
        figure.lines.push_back({sentence});
    }
    for (std::size_t i = 0; i < text.lines.size(); ++i) {
        // A reader cannot unfold a static figure, so also show the folded lines of faults and new
        // leaders.
        const auto& line = text.lines[i];
        const auto& event = incident.lines[i];
        const bool isReaction =
            event.kind == IncidentEvent::Kind::Reaction || event.kind == IncidentEvent::Kind::State;
        const bool isNewLeader =
            event.episode.is(episodes::EpisodeType::Elected, episodes::EpisodeType::Failover,
                             episodes::EpisodeType::Rival);
        if (line.isVisible(isNewLeader || (!isReaction && !event.isRepetition))) {
            figure.lines.push_back(
                {line.text, line.time,
                 line.time.empty() ? render::ColorRole::Text : render::colorOf(line.tone)});
            for (const auto& detail : line.details) {
                figure.lines.push_back({detail, " "});
            }
        }
    }
    const auto request =
        text.example ? m_builder.finder().explainRequest({text.example}, log.now) : nullptr;
    if (request) {
        auto shown = figureOf(*request, m_run.trace(), m_builder.finder().states(), vocabulary);
        figure.card->requestTitle = shown.title + " · " + shown.lines.front().text;
        figure.diagram = std::move(shown.diagram);
        figure.legend = std::move(shown.legend);
    } else if (!incident.episodes.empty()) {
        auto shown = m_builder.figureFor(log.episodes[incident.episodes.front()]);
        figure.diagram = std::move(shown.diagram);
        figure.legend = std::move(shown.legend);
    }
    return figure;
}

Result<std::vector<Figure>> OutlineFigures::figuresByName(const std::string& request,
                                                          const std::string& episode) const
{
    if (!request.empty()) {
        return m_builder.figuresByName(request, episode);
    }
    const auto& about = m_run.trace().about();
    const auto& all = m_builder.episodeLog().episodes;
    const auto indices = m_builder.episodesByName(episode);
    auto left = indices && episode != "all" ? *indices : std::vector<std::size_t>();
    const auto time = episode.ends_with('s') || episode.ends_with("min") ? parseDuration(episode)
                                                                         : fail("no time");
    const auto when = time ? episodes::instantText(Instant(*time), about) : episode;
    std::vector<Figure> figures;
    for (const auto& entry : m_outline.entries) {
        const auto* incident = std::get_if<Incident>(&entry);
        const auto isPart = [&](std::size_t index) {
            return std::ranges::contains(incident->episodes, index);
        };
        const auto standsForIt = [&](std::size_t index) {
            return isPart(index)
                && (index == incident->episodes.front()
                    || !m_outline.withoutReportedImpact(all[index]));
        };
        if (episode == "all") {
            figures.push_back(figureFor(entry));
        } else if (incident != nullptr
                   && (when == episodes::instantText(incident->begins, about)
                       || std::ranges::any_of(left, standsForIt))) {
            figures.push_back(figureFor(entry));
            std::erase_if(left, isPart);
        }
    }
    for (const auto index : left) {
        figures.push_back(figureFor(all[index]));
    }
    if (figures.empty() && !indices) {
        return indices.error();
    }
    return figures;
}

} // namespace lightcone::explain::incidents
