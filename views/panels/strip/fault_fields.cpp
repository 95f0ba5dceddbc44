#include "views/panels/strip/fault_fields.h"

#include "views/common/run/error_text.h"
#include "views/common/run/field_error.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"
#include "views/common/theme/theme.h"
#include "views/panels/strip/name_checklist.h"

#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>

namespace lightcone::panels::strip {

using session::FaultForm;
using session::FaultTargetShape;

namespace {

QStringList toStringList(const std::vector<std::string>& names)
{
    QStringList list;
    for (const auto& name : names) {
        list << q(name);
    }
    return list;
}

/// Fills the combo box with the names, and stores each name as its item's data. The item named
/// `special` displays `specialText`.
void setNameChoices(QComboBox& box, const std::vector<std::string>& names,
                    const std::string& current, const QString& specialText,
                    const std::string& special = {})
{
    const QSignalBlocker quiet(box);
    int row = 0;
    for (const auto& name : names) {
        const auto text = name == special ? specialText : q(name);
        row < box.count() ? box.setItemText(row, text) : box.addItem(text);
        box.setItemData(row++, q(name));
    }
    while (box.count() > row) {
        box.removeItem(row);
    }
    box.setCurrentIndex(box.findData(q(current)));
}

std::string chosenName(const QComboBox& box)
{
    return box.currentData().toString().toStdString();
}

} // namespace

FaultFields::FaultFields(const session::FaultFormModel& model, std::string protocol,
                         QWidget* parent)
    : QWidget(parent)
    , m_model(model)
    , m_protocol(std::move(protocol))
    , m_form(model.originalForm())
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(6);

    m_kind = addChoice("faultKind", [this](const QComboBox& box) {
        m_form = m_model.withKind(m_form, static_cast<std::size_t>(box.currentIndex()));
        m_strength->setText(q(m_form.strength));
    });
    m_messageType = addChoice(
        "faultMessageType", [this](const QComboBox& box) { m_form.messageType = chosenName(box); });
    m_target = addChoice("faultTarget", [this](const QComboBox& box) {
        m_form = m_model.withTargets(m_form, {chosenName(box)});
    });
    m_group = new NameChecklist(this);
    addRow(*m_group, "faultGroup");
    connect(m_group, &NameChecklist::ticksChanged, this, [this] {
        m_form.targets.clear();
        for (const auto& name : m_group->tickedNames()) {
            m_form.targets.push_back(name.toStdString());
        }
        showForm();
        emit edited();
    });
    m_peer =
        addChoice("faultPeer", [this](const QComboBox& box) { m_form.peer = chosenName(box); });
    m_direction = addChoice("faultDirection", [this](const QComboBox& box) {
        m_form.isOneWay = box.currentIndex() > 0;
    });
    m_strength = addText("faultStrength", &FaultForm::strength);
    m_start = addText("faultStart", &FaultForm::start);
    m_duration = addText("faultDuration", &FaultForm::duration);
    m_duration->setPlaceholderText(tr("until the end"));
    m_repeat = addChoice("faultRepeat", [this](const QComboBox& box) {
        m_form = m_model.withRepeats(m_form, box.currentIndex() > 0);
        m_period->setText(q(m_form.period));
    });
    m_period = addText("faultPeriod", &FaultForm::period);
    m_period->setToolTip(tr("The time from one start to the next"));
    m_times = addText("faultTimes", &FaultForm::times);

    const auto fill = [](QComboBox& box, const QStringList& items, int current) {
        const QSignalBlocker quiet(box);
        box.addItems(items);
        box.setCurrentIndex(current);
    };
    QStringList kinds;
    for (const auto& kind : model.kinds()) {
        kinds << (kind.shape == FaultTargetShape::None ? q(kind.label) : translated(kind.label));
    }
    fill(*m_kind, kinds, static_cast<int>(m_form.kind));
    m_kind->setMaxVisibleItems(m_kind->count());
    fill(*m_direction, {tr("Both ways"), QString()}, m_form.isOneWay ? 1 : 0);
    fill(*m_repeat, {tr("Once"), tr("At intervals")}, m_form.repeats ? 1 : 0);
    setFocusProxy(m_kind);
    showForm();
}

QString FaultFields::translated(const std::string& text) const
{
    return text.empty() ? QString() : common::run::ProtocolTranslations::text(m_protocol, text);
}

void FaultFields::addRow(QWidget& field, const char* name)
{
    auto* row = new QWidget(this);
    auto* label = new QLabel(row);
    label->setProperty("kind", "muted");
    label->setBuddy(&field);
    auto* line = new QHBoxLayout(row);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(common::theme::Space::medium);
    line->addWidget(label, 0, Qt::AlignTop);
    auto* withError = new QVBoxLayout;
    withError->setSpacing(2);
    line->addLayout(withError, 1);
    withError->addWidget(&field);
    layout()->addWidget(row);
    field.setObjectName(QLatin1String(name));
    field.setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    field.setMinimumWidth(12 * fontMetrics().averageCharWidth());
    m_rows[&field] = {row, label};
}

QComboBox* FaultFields::addChoice(const char* name, std::function<void(const QComboBox&)> store)
{
    auto* box = new QComboBox(this);
    addRow(*box, name);
    connect(box, &QComboBox::currentIndexChanged, this, [this, box, store = std::move(store)] {
        store(*box);
        showForm();
        emit edited();
    });
    return box;
}

QLineEdit* FaultFields::addText(const char* name, std::string FaultForm::* member)
{
    auto* edit = new QLineEdit(q(m_form.*member), this);
    addRow(*edit, name);
    connect(edit, &QLineEdit::textEdited, this, [this, member](const QString& text) {
        m_form.*member = text.toStdString();
        emit edited();
    });
    return edit;
}

void FaultFields::labelRow(QWidget& field, const QString& label)
{
    const auto& row = m_rows.at(&field);
    row.label->setText(label);
    row.row->setVisible(!label.isEmpty());
    field.setAccessibleName(label);
}

void FaultFields::showForm()
{
    const auto& kind = m_model.kinds().at(m_form.kind);
    labelRow(*m_kind, tr("Fault"));
    m_kind->setToolTip(kind.shape == FaultTargetShape::None ? plainTooltip(q(kind.label)) : "");
    showTargets();
    labelRow(*m_strength, translated(kind.strengthLabel));
    m_strength->setToolTip(plainTooltip(translated(kind.strengthHint)));
    labelRow(*m_start, tr("Start"));
    labelRow(*m_duration, m_model.hasDuration(m_form) ? tr("Duration") : QString());
    labelRow(*m_repeat, tr("Repeat"));
    labelRow(*m_period, m_form.repeats ? tr("Every") : QString());
    labelRow(*m_times, m_form.repeats ? tr("Times") : QString());

    int widest = 8 * fontMetrics().averageCharWidth();
    for (const auto& [field, row] : m_rows) {
        widest = std::max(widest, row.label->sizeHint().width());
    }
    for (const auto& [field, row] : m_rows) {
        row.label->setFixedSize(widest, m_start->sizeHint().height());
    }
}

void FaultFields::showTargets()
{
    using enum FaultTargetShape;
    const auto shape = m_model.kinds().at(m_form.kind).shape;
    const auto targets = m_model.targetChoices(m_form);
    const auto peers = m_model.peerChoices(m_form);
    const auto target = m_form.targets.empty() ? std::string() : m_form.targets.front();

    setNameChoices(*m_messageType, m_model.messageTypeChoices(m_form), m_form.messageType,
                   tr("All types"), "any");
    labelRow(*m_messageType, shape == Messages ? tr("Messages") : QString());
    setNameChoices(*m_target, targets, target,
                   shape == Messages ? tr("All nodes") : tr("Whole network"));
    labelRow(*m_target,
             shape == None || shape == Group ? QString()
                 : shape == Messages         ? tr("Sender")
                                             : tr("Target"));
    m_group->setNames(toStringList(targets), toStringList(m_form.targets));
    labelRow(*m_group, shape == Group ? tr("Nodes") : QString());
    setNameChoices(*m_peer, peers, m_form.peer, tr("All nodes"));
    labelRow(*m_peer,
             peers.empty()           ? QString()
                 : shape == Messages ? tr("Receiver")
                                     : tr("Link to"));
    m_direction->setItemText(1, tr("Only %1 → %2").arg(q(target), q(m_form.peer)));
    labelRow(*m_direction, m_model.hasDirection(m_form) ? tr("Direction") : QString());
}

void FaultFields::makeReadOnly()
{
    setFocusProxy(nullptr);
    for (const auto& [field, row] : m_rows) {
        const auto* edit = qobject_cast<QLineEdit*>(field);
        const auto text = field == m_group ? toStringList(m_form.targets).join(QStringLiteral(", "))
            : edit == nullptr              ? static_cast<QComboBox*>(field)->currentText()
            : edit->text().isEmpty()       ? edit->placeholderText()
                                           : edit->text();
        auto* value = new QLabel(text, row.row);
        value->setTextFormat(Qt::PlainText);
        value->setTextInteractionFlags(Qt::TextSelectableByMouse);
        value->setWordWrap(true);
        value->setMinimumWidth(1);
        value->setAccessibleName(row.label->text() + QStringLiteral(": ") + text);
        delete row.row->layout()->replaceWidget(field, value);
        field->hide();
        row.label->setFixedHeight(value->fontMetrics().height());
    }
}

QWidget& FaultFields::fieldOf(session::FaultField field) const
{
    switch (field) {
    case session::FaultField::Strength:
        return *m_strength;
    case session::FaultField::Start:
        return *m_start;
    case session::FaultField::Duration:
        return *m_duration;
    case session::FaultField::Period:
        return *m_period;
    case session::FaultField::Times:
        return *m_times;
    case session::FaultField::Target:
        break;
    }
    return m_model.kinds().at(m_form.kind).shape == FaultTargetShape::Group ? *m_group : *m_target;
}

void FaultFields::showError(const std::optional<session::FaultFieldError>& error)
{
    auto* field = error ? &fieldOf(error->field) : nullptr;
    if (auto* old = std::exchange(m_wrongField, field); old != nullptr && old != field) {
        common::run::setFieldError(*old, {});
    }
    if (error) {
        common::run::setFieldError(*field, common::run::errorMessage(error->error, m_protocol));
    }
}

} // namespace lightcone::panels::strip
