#include "views/dialogs/general/message_rule_dialog.h"

#include "engine/scenario/parser/plan.h"
#include "views/common/run/error_text.h"
#include "views/common/run/field_error.h"
#include "views/common/theme/text.h"
#include "views/common/theme/theme.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QVBoxLayout>

namespace lightcone::dialogs::general {

MessageRuleDialog::MessageRuleDialog(const common::run::RunView& run, QWidget* parent)
    : QDialog(parent)
    , m_run(run)
    , m_type(new QComboBox(this))
    , m_from(new QComboBox(this))
    , m_to(new QComboBox(this))
    , m_effect(new QComboBox(this))
    , m_delay(new QLineEdit(QStringLiteral("500ms"), this))
    , m_share(new QSpinBox(this))
    , m_preview(new QLabel(this))
{
    setWindowTitle(tr("Message rules"));
    setMinimumWidth(420);
    auto* column = new QVBoxLayout(this);
    column->setSpacing(common::theme::Space::small);
    column->addLayout(makeForm());
    m_preview->setProperty("kind", "small");
    m_preview->setTextFormat(Qt::PlainText);
    m_preview->setWordWrap(true);
    column->addWidget(m_preview);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_add = buttons->addButton(tr("Add the message rule"), QDialogButtonBox::AcceptRole);
    column->addWidget(buttons);
    m_add->setDefault(true);
    if (m_run.session().whyNot(scenarioLine().toStdString())) {
        m_effect->setCurrentIndex(Delay); // a stream cannot lose a message
    }
    listRules();
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    for (auto* box : {m_type, m_from, m_to, m_effect}) {
        connect(box, &QComboBox::currentIndexChanged, this, &MessageRuleDialog::refresh);
    }
    connect(m_effect, &QComboBox::currentIndexChanged, this,
            [this](int outcome) { m_share->setValue(outcome == Reorder ? 50 : 100); });
    connect(m_delay, &QLineEdit::textChanged, this, &MessageRuleDialog::refresh);
    connect(m_share, &QSpinBox::valueChanged, this, &MessageRuleDialog::refresh);
    refresh();
}

QLayout* MessageRuleDialog::makeForm()
{
    const auto& about = m_run.trace()->about();
    for (const auto& shape : {about.card.message, about.card.request, about.card.reply}) {
        if (!shape || shape->kind != describe::ShapeKind::Variant) {
            continue;
        }
        for (const auto& type : shape->fields) {
            if (const auto word = q(type.name); m_type->findData(word) < 0) {
                m_type->addItem(word, word);
            }
        }
    }
    m_type->addItem(tr("Every type"), QStringLiteral("any"));
    for (auto* box : {m_from, m_to}) {
        box->addItem(tr("Any"));
        for (const auto& member : about.members) {
            box->addItem(q(member.name));
        }
    }
    m_effect->setObjectName(QStringLiteral("fate"));
    m_effect->addItems({tr("Drop them"), tr("Delay them"), tr("Duplicate them"),
                        tr("Reorder them (delay some)"), tr("Hold the next one"),
                        tr("Hold them all")});
    m_share->setRange(1, 100);
    m_share->setValue(100);
    m_share->setSuffix(QStringLiteral(" %"));
    auto* form = new QFormLayout;
    form->addRow(tr("Type"), m_type);
    form->addRow(tr("From"), m_from);
    form->addRow(tr("To"), m_to);
    form->addRow(tr("Fault"), m_effect);
    form->addRow(tr("Delay"), m_delay);
    form->addRow(tr("Probability"), m_share);
    return form;
}

void MessageRuleDialog::listRules()
{
    if (!m_run.state() || m_run.state()->rules.empty()) {
        return;
    }
    auto* list = new QListWidget(this);
    list->setAccessibleName(tr("Active message rules"));
    list->setMaximumHeight(100);
    for (const auto& rule : m_run.state()->rules) {
        list->addItem(q(rule));
    }
    list->setCurrentRow(0);
    auto* end = new QPushButton(tr("Remove this rule and release its held messages"), this);
    end->setObjectName(QStringLiteral("endRule"));
    end->setAutoDefault(false);
    connect(end, &QPushButton::clicked, this, [this, list] {
        m_ended = list->currentRow() + 1;
        accept();
    });
    layout()->addWidget(new QLabel(list->accessibleName(), this));
    layout()->addWidget(list);
    layout()->addWidget(end);
}

QString MessageRuleDialog::scenarioLine() const
{
    if (m_ended > 0) {
        return QStringLiteral("unrule %1").arg(m_ended);
    }
    const auto delay = QStringLiteral("delay ") + m_delay->text().remove(QLatin1Char(' '));
    const QStringList verbs{"drop", delay, "duplicate", delay, "hold", "hold"};
    QStringList words{"rule", verbs[m_effect->currentIndex()], m_type->currentData().toString()};
    if (m_from->currentIndex() > 0) {
        words << "from" << m_from->currentText();
    }
    if (m_to->currentIndex() > 0) {
        words << "to" << m_to->currentText();
    }
    if (m_effect->currentIndex() == HoldOne) {
        words << "times 1";
    }
    if (m_share->value() < 100) {
        words << "chance" << QString::number(m_share->value() / 100.0);
    }
    return words.join(QLatin1Char(' '));
}

void MessageRuleDialog::refresh()
{
    const auto outcome = m_effect->currentIndex();
    m_delay->setEnabled(outcome == Delay || outcome == Reorder);
    m_share->setEnabled(outcome != HoldOne && outcome != HoldAll);
    const auto why = m_run.session().whyNot(scenarioLine().toStdString());
    const auto message =
        why ? common::run::errorMessage(fail(*why), m_run.trace()->about().card.id) : QString();
    // The delay is the only free text in the line, so a syntax error is in that field.
    const bool isInDelay =
        why && m_delay->isEnabled() && !scenario::parser::parseLine(scenarioLine().toStdString());
    common::run::setFieldError(*m_delay, isInDelay ? message : QString());
    m_preview->setText(why && !isInDelay ? message : scenarioLine());
    m_add->setEnabled(!why);
}

} // namespace lightcone::dialogs::general
