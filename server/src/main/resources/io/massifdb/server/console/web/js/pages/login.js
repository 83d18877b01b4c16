import { post } from '../api.js';
import { sentence } from '../format.js';
import { gate } from '../parts/gate.js';
import { Component, h } from '../view.js';

export class Login extends Component {
  componentDidMount() {
    document.title = 'Log in · MassifDB';
    this.base.querySelector('input').focus();
  }

  submit = async (event) => {
    event.preventDefault();
    const form = event.target;
    this.setState({ busy: true, error: null });
    try {
      await post('login', new FormData(form));
      await this.props.onLogin();
    } catch (error) {
      this.setState({ error });
      form.elements.password.select();
    }
    this.setState({ busy: false });
  };

  render(_, { busy, error }) {
    return gate('Log in', h('form', { onSubmit: this.submit },
      h('p.muted', 'Use your SQL role and its password.'),
      h('label', 'User', h('input', { name: 'user', autocomplete: 'username', autocapitalize: 'none', required: true })),
      h('label', 'Password', h('input', { name: 'password', type: 'password', autocomplete: 'current-password', required: true })),
      error && h('p.error', { role: 'alert' }, sentence(error.message)),
      h('button.primary', { disabled: busy }, busy ? 'Logging in…' : 'Log in')));
  }
}
