#include "views/dialogs/general/fault_dialogs.h"

#include "engine/scenario/parser/plan.h"
#include "views/common/run/error_text.h"
#include "views/common/run/field_error.h"
#include "views/common/run/system_formatter.h"
#include "views/common/theme/text.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>
#include <QVBoxLayout>

namespace lightcone::dialogs::general {

using common::theme::Space;

namespace {

constexpr int groupCount = 3;
constexpr int reach = 3; ///< the index of the choice "reaches all groups"

QLabel* previewOf(QWidget* parent)
{
    auto* label = new QLabel(parent);
    label->setProperty("kind", "small");
    label->setTextFormat(Qt::PlainText);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

QDialogButtonBox* buttonsOf(QDialog* dialog, const QString& text)
{
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, dialog);
    buttons->addButton(text, QDialogButtonBox::AcceptRole)->setDefault(true);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    return buttons;
}

QPushButton* acceptButtonOf(const QDialogButtonBox& buttons)
{
    for (auto* button : buttons.buttons()) {
        if (buttons.buttonRole(button) == QDialogButtonBox::AcceptRole) {
            return static_cast<QPushButton*>(button);
        }
    }
    return nullptr;
}

} // namespace

PartitionDialog::PartitionDialog(const trace::RunInfo& about, NodeId selected, QWidget* parent)
    : QDialog(parent)
    , m_preview(previewOf(this))
{
    setWindowTitle(tr("Partition"));
    auto* layout = new QVBoxLayout(this);
    layout->setSpacing(Space::small);
    layout->addWidget(new QLabel(tr("Nodes in different groups cannot reach each other.\n"
                                    "The partition replaces earlier cuts."),
                                 this));
    if (const auto cut = common::run::SystemFormatter::cutDescription(about); !cut.isEmpty()) {
        auto* label = new QLabel(cut, this);
        label->setWordWrap(true);
        layout->addWidget(label);
    }
    auto* form = new QFormLayout;
    const auto majority = about.members.size() / 2 + 1;
    for (std::size_t i = 0; i < about.members.size(); ++i) {
        const auto& member = about.members[i];
        auto* group = new QComboBox(this);
        group->addItems({tr("Group A"), tr("Group B"), tr("Group C"), tr("Reaches all groups")});
        const bool second = selected ? member.id == selected : i >= majority;
        group->setCurrentIndex(second ? 1 : 0);
        m_names.push_back(member.name);
        m_groups.push_back(group);
        form->addRow(q(member.name), group);
        connect(group, &QComboBox::currentIndexChanged, this, &PartitionDialog::refresh);
    }
    layout->addLayout(form);
    layout->addWidget(m_preview);
    auto* buttons = buttonsOf(this, tr("Partition"));
    m_okButton = acceptButtonOf(*buttons);
    layout->addWidget(buttons);
    refresh();
}

std::string PartitionDialog::scenarioLine() const
{
    std::string text = "partition";
    int groups = 0;
    for (int group = 0; group < groupCount; ++group) {
        std::string names;
        for (std::size_t i = 0; i < m_names.size(); ++i) {
            if (m_groups[i]->currentIndex() == group && group != reach) {
                names += (names.empty() ? "" : " ") + m_names[i];
            }
        }
        if (!names.empty()) {
            text += " {" + names + "}";
            ++groups;
        }
    }
    return groups > 1 ? text : std::string();
}

void PartitionDialog::refresh()
{
    const auto text = scenarioLine();
    m_preview->setText(text.empty() ? tr("Put nodes into at least two groups.") : q(text));
    m_okButton->setEnabled(!text.empty());
}

LinkDialog::LinkDialog(const trace::RunInfo& about, NodeId from, NodeId to, QWidget* parent)
    : QDialog(parent)
    , m_from(new QComboBox(this))
    , m_to(new QComboBox(this))
    , m_oneWay(new QCheckBox(tr("Only in this direction"), this))
    , m_latency(new QLineEdit(QStringLiteral("50ms"), this))
    , m_loss(new QDoubleSpinBox(this))
    , m_duplicate(new QDoubleSpinBox(this))
    , m_reorder(new QDoubleSpinBox(this))
    , m_preview(previewOf(this))
{
    setWindowTitle(tr("Slow link"));
    auto* layout = new QVBoxLayout(this);
    layout->setSpacing(Space::small);
    auto* form = new QFormLayout;
    m_from->addItem(tr("Every link"));
    for (const auto& member : about.members) {
        m_from->addItem(q(member.name));
        m_to->addItem(q(member.name));
        if (member.id == from) {
            m_from->setCurrentIndex(m_from->count() - 1);
        }
        if (member.id == to) {
            m_to->setCurrentIndex(m_to->count() - 1);
        }
    }
    if (!to && m_from->currentIndex() == 1 && m_to->count() > 1) {
        m_to->setCurrentIndex(1);
    }
    form->addRow(tr("From"), m_from);
    form->addRow(tr("To"), m_to);
    form->addRow(QString(), m_oneWay);
    m_latency->setToolTip(tr("A time such as 50ms, or a range such as 10ms..80ms"));
    form->addRow(tr("Latency"), m_latency);
    for (auto* box : {m_loss, m_duplicate, m_reorder}) {
        box->setRange(0, 100);
        box->setSuffix(QStringLiteral(" %"));
        box->setDecimals(1);
        connect(box, &QDoubleSpinBox::valueChanged, this, &LinkDialog::refresh);
    }
    form->addRow(tr("Packet loss"), m_loss);
    form->addRow(tr("Duplicates"), m_duplicate);
    form->addRow(tr("Reordering"), m_reorder);
    layout->addLayout(form);
    layout->addWidget(m_preview);
    auto* buttons = buttonsOf(this, tr("Change the link"));
    m_apply = acceptButtonOf(*buttons);
    layout->addWidget(buttons);
    connect(m_from, &QComboBox::currentIndexChanged, this, &LinkDialog::refresh);
    connect(m_to, &QComboBox::currentIndexChanged, this, &LinkDialog::refresh);
    connect(m_oneWay, &QCheckBox::toggled, this, &LinkDialog::refresh);
    connect(m_latency, &QLineEdit::textChanged, this, &LinkDialog::refresh);
    refresh();
}

void LinkDialog::disableImpossibleFaults(
    const std::function<bool(const std::string& line)>& isPossible)
{
    m_loss->setEnabled(isPossible("network loss=1%"));
    m_duplicate->setEnabled(isPossible("network duplicate=1%"));
    m_reorder->setEnabled(isPossible("network reorder=1%"));
}

std::string LinkDialog::scenarioLine() const
{
    auto text = m_from->currentIndex() == 0 ? std::string("network")
                                            : "link " + m_from->currentText().toStdString()
            + (m_oneWay->isChecked() ? " -> " : " ") + m_to->currentText().toStdString();
    const auto before = text;
    if (const auto latency = m_latency->text().trimmed(); !latency.isEmpty()) {
        text += " latency=" + latency.toStdString();
    }
    const auto chance = [&](const char* key, const QDoubleSpinBox* box) {
        if (box->value() > 0) {
            text +=
                std::string(" ") + key + "=" + QString::number(box->value()).toStdString() + "%";
        }
    };
    chance("loss", m_loss);
    chance("duplicate", m_duplicate);
    chance("reorder", m_reorder);
    return text == before ? text + " reset" : text;
}

void LinkDialog::refresh()
{
    const bool all = m_from->currentIndex() == 0;
    m_to->setEnabled(!all);
    m_oneWay->setEnabled(!all);
    m_preview->setText(q(scenarioLine()));
    const auto latency = m_latency->text().trimmed().toStdString();
    const auto error = latency.empty()
        ? std::nullopt
        : common::run::errorOf(scenario::parser::parseLine("network latency=" + latency));
    common::run::setFieldError(*m_latency, error ? common::run::errorMessage(*error) : QString());
    m_apply->setEnabled(!error);
}

} // namespace lightcone::dialogs::general
