#include "views/pages/experiment/design_form.h"

#include "engine/scenario/parser/named_nodes.h"
#include "views/common/run/editing/setting_label.h"
#include "views/common/run/error_text.h"
#include "views/common/run/field_error.h"

#include <QMenu>
#include <QStandardItemModel>
#include <QVBoxLayout>

namespace lightcone::pages::experiment {
namespace {

constexpr int takesQueryRole = Qt::UserRole + 1;

void fitToColumn(QComboBox& box, const QString& name)
{
    box.setAccessibleName(name);
    box.setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    box.setMaxVisibleItems(20);
}

/// Disables the setting in `box` that is chosen in `other`. Both boxes list the same settings, and
/// each setting can be varied only once.
void disableChoiceOf(const QComboBox& other, QComboBox& box)
{
    const auto* items = static_cast<QStandardItemModel*>(box.model());
    for (int place = 0; place < box.count(); ++place) {
        if (box.itemData(place).isValid()) {
            items->item(place)->setEnabled(place != other.currentIndex());
        }
    }
}

std::vector<faults::actions::NodeReference*> targetsIn(scenario::parser::Line& line)
{
    auto* let = std::get_if<scenario::parser::Let>(&line.statement);
    return let != nullptr
        ? std::vector{&let->node}
        : scenario::parser::referencesIn(std::get<faults::actions::Act>(line.statement));
}

/// Returns the time at which the line finishes, given that the previous lines finished at
/// `reached`. Returns nullopt if that time can differ between runs.
std::optional<Duration> timeAfter(const scenario::parser::Line& line,
                                  std::optional<Duration> reached)
{
    const auto when =
        line.when.value_or(scenario::parser::LineTiming{scenario::parser::LineTiming::Kind::After});
    if (when.kind == scenario::parser::LineTiming::Kind::Event
        || std::holds_alternative<scenario::parser::Until>(line.statement)
        || (!reached && when.kind == scenario::parser::LineTiming::Kind::After)) {
        return std::nullopt;
    }
    const auto* run = std::get_if<scenario::parser::RunFor>(&line.statement);
    const auto before = reached.value_or(Duration());
    return (when.kind == scenario::parser::LineTiming::Kind::At ? std::max(before, when.time)
                                                                : before + when.time)
        + (run != nullptr ? run->time : Duration());
}

/// Returns true if the line is the compared act of a "Rerun without this fault" experiment, or the
/// reseed before that act. Such an experiment measures from this fork onwards.
bool isAtFork(const search::experiment::ExperimentDesign& design, std::size_t line)
{
    const auto* act = comparedLine(design);
    const auto* own = &design.lines[line];
    return act != nullptr && search::experiment::isAtEvent(act->line) && design.from > Duration()
        && (own == act || own + 1 == act);
}

} // namespace

DesignForm::DesignForm(const ExperimentContext& context,
                       search::experiment::ExperimentDesign design,
                       scenario::parser::PlanPtr cluster)
    : m_context(context)
    , m_design(std::move(design))
    , m_cluster(std::move(cluster))
    , m_variables(context.engine.variablesOf(m_design, *m_cluster))
    , m_keepsMeasure(!m_design.title.empty())
{
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(common::theme::Space::tight);
    addRow(0);
    addRow(1);
    addMeasure();
    addLines();
    if (m_design.variations.empty() && m_design.measure.name.empty()) {
        // Preselect the first variable in the protocol card, which is the recommended one. The
        // combo box is sorted, so its first item may be another variable.
        auto& box = *m_rows[0].setting;
        box.setCurrentIndex(m_variables.empty() ? 0
                                                : box.findData(q(m_variables.front().card.name)));
        proposeValues(0);
    }
    refresh();
}

void DesignForm::addSection(const QString& title)
{
    auto* label = plainLabel("section", title);
    label->setContentsMargins(0, common::theme::Space::tight, 0, 0);
    layout()->addWidget(label);
}

void DesignForm::addWatchedField(QLineEdit& field)
{
    layout()->addWidget(&field);
    connect(&field, &QLineEdit::editingFinished, this, [this, &field] {
        if (field.isModified()) {
            field.setModified(false);
            markEdited();
        }
    });
}

void DesignForm::addRow(std::size_t which)
{
    auto& box = *m_rows.at(which).setting;
    auto& values = *m_rows.at(which).values;
    if (!hasFork(m_design)) {
        addSection(which == 0 ? tr("VARY") : tr("AND"));
    }
    box.setObjectName(QStringLiteral("setting"));
    fitToColumn(box, which == 0 ? tr("First setting") : tr("Second setting"));
    box.addItem(tr("nothing"));
    const auto labelOf = [this](const search::experiment::Variable& each) {
        const auto label = each.card.words.empty()
            ? common::run::settingLabelOf(q(each.card.name), q(each.text),
                                          q(m_context.language(each.text)))
            : q(m_context.language(each.card.words));
        return label.left(1).toUpper() + label.mid(1);
    };
    // The settings that the protocol card recommends come first.
    auto variables = m_variables;
    std::ranges::stable_sort(variables, {}, [&](const auto& each) {
        return std::pair(each.card.words.empty(), labelOf(each).toCaseFolded());
    });
    for (bool hadWords = true; const auto& each : variables) {
        const auto& card = each.card;
        if (std::exchange(hadWords, !card.words.empty()) && card.words.empty()) {
            box.insertSeparator(box.count());
        }
        box.addItem(labelOf(each), q(card.name));
        box.setItemData(box.count() - 1,
                        plainTooltip(q(card.name + ": " + m_context.language(each.text))),
                        Qt::ToolTipRole);
    }
    values.setObjectName(QStringLiteral("values"));
    values.setAccessibleName(tr("Comma-separated values"));
    values.setPlaceholderText(values.accessibleName());
    if (which < m_design.variations.size()) {
        box.setCurrentIndex(box.findData(q(m_design.variations[which].key)));
        values.setText(q(m_context.engine.valuesText(m_design.variations[which].values)));
        values.setCursorPosition(0);
    }
    layout()->addWidget(&box);
    addWatchedField(values);
    connect(&box, &QComboBox::activated, this, [this, which] {
        proposeValues(which);
        markEdited();
    });
}

void DesignForm::addMeasure()
{
    addSection(tr("MEASURE"));
    m_measure->setObjectName(QStringLiteral("measure"));
    fitToColumn(*m_measure, tr("Measure"));
    for (const auto& card : m_context.engine.measureCards()) {
        if (m_context.engine.checkMeasure(card, *m_cluster)) {
            m_measure->addItem(q(m_context.language(card.label)), q(std::string(card.name)));
            m_measure->setItemData(m_measure->count() - 1,
                                   card.needs == search::experiment::MeasureCard::Needs::Query,
                                   takesQueryRole);
        }
    }
    m_measure->setCurrentIndex(std::max(m_measure->findData(q(m_design.measure.name)), 0));
    (m_measure->currentData(takesQueryRole).toBool() ? m_query : m_bound)
        ->setText(q(m_design.measure.query.text));
    m_bound->setObjectName(QStringLiteral("bound"));
    m_bound->setAccessibleName(tr("A bound, such as < 50ms"));
    m_bound->setPlaceholderText(m_bound->accessibleName());
    m_query->setCursorPosition(0);
    m_query->setAccessibleName(tr("A query, such as all(up)"));
    m_query->setPlaceholderText(m_query->accessibleName());
    layout()->addWidget(m_measure);
    addWatchedField(*m_query);
    addWatchedField(*m_bound);
    connect(m_measure, &QComboBox::activated, this, [this] {
        m_keepsMeasure = true;
        m_design.measure.takesMean = false;
        markEdited();
    });
}

void DesignForm::addLines()
{
    addSection(tr("IN EACH RUN"));
    m_lines->setObjectName(QStringLiteral("lines"));
    m_lines->setTextFormat(Qt::RichText);
    m_lines->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    m_proposal->setText(tr("Add a crash"));
    layout()->addWidget(m_lines);
    layout()->addWidget(m_proposal);
    m_proposal->setVisible(
        std::ranges::any_of(m_design.lines, &search::experiment::RunLine::isProposed));
    connect(m_lines, &QLabel::linkActivated, this, &DesignForm::askTarget);
    connect(&m_context.theme, &common::theme::Theme::changed, this, &DesignForm::refresh);
    connect(m_proposal, &QCheckBox::clicked, this, [this](bool on) {
        m_design.takesProposal = on;
        m_keepsProposal = true;
        markEdited();
    });
}

/// Proposes values for the row's setting. For the first row, also selects the metric that the
/// setting affects most.
void DesignForm::proposeValues(std::size_t which)
{
    const auto& row = m_rows.at(which);
    auto requested = m_design;
    requested.takesProposal = requested.takesProposal && m_keepsProposal;
    m_variables = m_context.engine.variablesOf(requested, *m_cluster);
    const auto chosen = std::ranges::find(m_variables, row.setting->currentData().toString(),
                                          [](const auto& each) { return q(each.card.name); });
    if (chosen == m_variables.end()) {
        return;
    }
    const auto given = std::ranges::find(m_design.variations, chosen->card.name,
                                         &search::experiment::Variation::key);
    row.values->setText(
        q(m_context.engine.valuesText(given != m_design.variations.end()
                                          ? given->values
                                          : m_context.engine.proposedValues(*chosen, *m_cluster))));
    row.values->setCursorPosition(0);
    if (const auto place = m_measure->findData(q(chosen->card.measure));
        which == 0 && place >= 0 && !m_keepsMeasure) {
        m_measure->setCurrentIndex(place);
        m_design.takesProposal =
            m_keepsProposal ? m_design.takesProposal : chosen->card.measure == "unavailable";
    }
}

/// Handles an edit of the form. The title, summary and expected results from an experiment file
/// describe the original design, so they are cleared.
void DesignForm::markEdited()
{
    m_design.title.clear();
    m_design.summary.clear();
    m_design.published.clear();
    m_design.expectations.clear();
    refresh();
    markErrors();
    emit changed();
}

QString DesignForm::measureLine() const
{
    return QStringLiteral("measure %1 %2")
        .arg(m_measure->currentData().toString(),
             (m_query->isHidden() ? m_bound : m_query)->text());
}

QString DesignForm::varyLine(const VariationRow& row)
{
    return QStringLiteral("vary %1=%2")
        .arg(row.setting->currentData().toString(), row.values->text().replace(u'，', u','));
}

/// Shows the syntax error of each field below that field.
void DesignForm::markErrors()
{
    const auto mark = [this](QLineEdit& field, bool isUsed, const QString& line) {
        auto alone = m_design;
        alone.variations.clear();
        alone.measure = {};
        const auto error = isUsed
            ? common::run::errorOf(m_context.engine.addLine(alone, line.toStdString()))
            : std::nullopt;
        common::run::setFieldError(field, error ? common::run::errorMessage(*error) : QString());
    };
    common::run::setFieldError(*m_measure, {});
    mark(*m_query, !m_query->isHidden(), measureLine());
    mark(*m_bound, !m_bound->isHidden(), measureLine());
    for (const auto& row : m_rows) {
        mark(*row.values, row.setting->currentIndex() > 0 && !row.values->isHidden(),
             varyLine(row));
    }
}

bool DesignForm::showError(const Error& error)
{
    // The error has no position. To find the field that causes it, try each field on its own.
    const auto reproduces = [&](const QString& line) {
        auto alone = m_design;
        alone.variations.clear();
        alone.measure = {};
        std::erase_if(alone.lines, [](const auto& each) { return each.condition.has_value(); });
        auto found = line.isEmpty()
            ? std::nullopt
            : common::run::errorOf(m_context.engine.addLine(alone, line.toStdString()));
        if (alone.measure.name.empty()) {
            // Unlike the default metric, this metric also works with a closed-loop load.
            alone.measure.name = "unavailable";
        }
        found = found ? found : common::run::errorOf(m_context.engine.prepare(std::move(alone)));
        return found && found->message == error.message;
    };
    const auto mark = [&](QWidget& field, const QString& line) {
        if (field.isHidden() || !reproduces(line)) {
            return false;
        }
        common::run::setFieldError(field, errorMessage(error));
        return true;
    };
    const auto markRow = [&](const VariationRow& row) { return mark(*row.values, varyLine(row)); };
    return !reproduces({})
        && (std::ranges::any_of(m_rows, markRow) || mark(*m_query, measureLine())
            || (!m_bound->text().isEmpty() && mark(*m_bound, measureLine()))
            || mark(*m_measure, measureLine()));
}

QString DesignForm::errorMessage(const Error& error) const
{
    return common::run::errorMessage(fail(m_context.language(error.message)),
                                     m_cluster->about.card.id);
}

Result<search::experiment::ExperimentDesign> DesignForm::design() const
{
    auto made = m_design;
    made.variations.clear();
    made.measure = {};
    QStringList lines{measureLine()};
    for (const auto& row : m_rows) {
        if (row.setting->currentIndex() > 0) {
            lines << varyLine(row);
        }
    }
    for (const auto& line : lines) {
        if (const auto added = m_context.engine.addLine(made, line.toStdString()); !added) {
            return added.error();
        }
    }
    made.measure.takesMean = m_design.measure.takesMean;
    std::erase_if(made.lines, [&](const search::experiment::RunLine& each) {
        return each.condition
            && !std::ranges::contains(made.variations, each.condition->key,
                                      &search::experiment::Variation::key);
    });
    return made;
}

QString DesignForm::targetText(const std::string& target) const
{
    const bool isRole = std::ranges::contains(m_context.engine.targetsOf(*m_cluster), target)
        && !m_cluster->about.names().find(target);
    return isRole ? tr("the %1").arg(q(m_context.language.protocol.displayName(target)))
                  : q(target);
}

/// Returns an act as HTML, with a link for each target node. The first use of a `let` variable
/// shows the variable's definition instead of its name.
QString DesignForm::actText(std::size_t line, std::map<std::string, std::size_t>& unused,
                            std::string& newest) const
{
    auto shown = m_design.lines[line].line;
    const auto targets =
        hasFork(m_design) ? std::vector<faults::actions::NodeReference*>() : targetsIn(shown);
    const auto link = [&](std::size_t at, std::size_t target,
                          const faults::actions::NodeReference& who) {
        return QStringLiteral("<a href='%1 %2' style='text-decoration:none;color:%3'>%4&nbsp;▾</a>")
            .arg(at)
            .arg(target)
            .arg(m_context.theme.colorOf(render::ColorRole::Calm).name(),
                 targetText(faults::actions::toText(who)).toHtmlEscaped());
    };
    QStringList parts;
    for (std::size_t i = 0; i < targets.size(); ++i) {
        const auto who = std::exchange(*targets[i], {{"\n"}});
        if (const auto let = unused.extract(who.source.text)) {
            parts << link(
                let.mapped(), 0,
                std::get<scenario::parser::Let>(m_design.lines[let.mapped()].line.statement).node);
        } else {
            parts << (who.source.text == newest && !m_cluster->about.names().find(newest)
                              && targetText(newest) == q(newest) && !who.query
                          ? tr("that node")
                          : link(line, i, who));
        }
        newest = targets.size() == 1 ? who.source.text : "";
    }
    QString text;
    for (const auto& piece :
         q(scenario::parser::toText(shown.statement)).toHtmlEscaped().split(u'\n')) {
        text += piece + (parts.isEmpty() ? QString() : parts.takeFirst());
    }
    return text;
}

QString DesignForm::conditionalText(const QString& text, const faults::actions::Setting& only) const
{
    if (comparedLine(m_design) == nullptr) {
        return tr("%1 (if %2)")
            .arg(text, q(faults::actions::toText(std::vector{only})).toHtmlEscaped());
    }
    return (only.value == "with" ? tr("%1 (in one half of the runs)")
                                 : tr("%1 (in the other half)"))
        .arg(text);
}

void DesignForm::refresh()
{
    constexpr qsizetype maxShown = 40;
    for (const auto& row : m_rows) {
        row.setting->setHidden(hasFork(m_design));
        row.values->setHidden(hasFork(m_design) || row.setting->currentIndex() <= 0);
    }
    disableChoiceOf(*m_rows[0].setting, *m_rows[1].setting);
    disableChoiceOf(*m_rows[1].setting, *m_rows[0].setting);
    m_query->setVisible(m_measure->currentData(takesQueryRole).toBool());
    const bool sweepsLoad = std::ranges::any_of(m_rows, [](const VariationRow& row) {
        return std::ranges::contains(search::experiment::loadKeys,
                                     row.setting->currentData().toString().toStdString());
    });
    m_bound->setVisible(m_query->isHidden() && (sweepsLoad || !m_bound->text().isEmpty()));
    m_proposal->setChecked(m_design.takesProposal);
    QStringList rows;
    std::optional<Duration> reached = Duration();
    const auto addRow = [&](const QString& text) {
        const auto when = reached
            ? tr("%1 s").arg(std::chrono::duration<double>(*reached).count(), 0, 'f', 1)
            : tr("then");
        rows << QStringLiteral("<tr><td style='white-space:pre'>%1  </td><td>%2</td></tr>")
                    .arg(when, text);
    };
    std::map<std::string, std::size_t> unused;
    std::string newest;
    for (std::size_t i = 0; i < m_design.lines.size(); ++i) {
        const auto& each = m_design.lines[i];
        if (const auto* until = std::get_if<scenario::parser::Until>(&each.line.statement);
            i == 0 && until != nullptr && until->query) {
            reached = each.line.when.value_or(scenario::parser::LineTiming()).time;
            addRow(tr("wait until %1").arg(q(until->query->text).toHtmlEscaped()));
        }
        reached = isAtFork(m_design, i) ? m_design.from : timeAfter(each.line, reached);
        if (const auto* let = std::get_if<scenario::parser::Let>(&each.line.statement)) {
            unused[let->name.text] = i;
        } else if (search::experiment::actAs<faults::actions::Reseed>(each.line) != nullptr) {
            addRow(tr("fork: each run gets its own seed"));
        } else if (std::holds_alternative<faults::actions::Act>(each.line.statement)
                   && (!each.isProposed || m_design.takesProposal) && rows.size() <= maxShown) {
            const auto text =
                rows.size() == maxShown ? QStringLiteral("…") : actText(i, unused, newest);
            addRow(each.condition ? conditionalText(text, *each.condition) : text);
        }
    }
    if (reached) {
        addRow(tr("the end"));
    }
    m_lines->setText("<table>" + rows.join(QString()) + "</table>");
}

void DesignForm::askTarget(const QString& link)
{
    auto* who = targetsIn(m_design.lines.at(link.section(u' ', 0, 0).toUInt()).line)
                    .at(link.section(u' ', 1).toUInt());
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const auto& target : m_context.engine.targetsOf(*m_cluster)) {
        menu->addAction(escapeMnemonics(targetText(target)), this, [this, who, target] {
            *who = {{target}};
            markEdited();
        });
    }
    menu->popup(m_lines->underMouse() ? QCursor::pos()
                                      : m_lines->mapToGlobal(m_lines->rect().center()));
}

} // namespace lightcone::pages::experiment
